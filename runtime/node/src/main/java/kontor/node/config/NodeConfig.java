package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kontor.ingress.IngressSettings;
import kontor.pekko.ClusterSettings;
import kontor.pekko.NodeSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings;
import kontor.store.cassandra.ConfiguredCassandra;
import kontor.store.personal.PersonalSettings;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/**
 * A node's configuration: {@code kontor.conf} overrides the defaults, and environment variables override both.
 * {@code kontor-defaults.conf} declares every key. Each section is read by a class of its own. A new key gets no
 * component: the code that needs it reads it from {@link #source}, as {@link #provisions} does.
 *
 * @param environment development or production
 * @param data the data folder
 * @param businesses the business jars
 * @param http the HTTP server
 * @param node the settings of shards and runs
 * @param connectors the settings of the connectors
 * @param retention how long messages and their runs are retained
 * @param acceptLoss whether to open the store even if acknowledged writes were lost
 * @param allowLostRules whether to start even if open runs belong to removed rules
 * @param shutdown how long executing runs may take to finish when the node stops
 * @param tracing the export of traces
 * @param log the log's format
 * @param store the store, which is opened at the {@link #site}
 * @param cluster how the node finds the others, or null for a single node; read lazily, and only then refused with
 *     KON-1204, because commands that only use the store do not join the cluster
 * @param report the settings that override defaults, with their origins
 * @param personal the configured keys for personal data; see {@link #personalKeys}
 * @param source every declared key
 */
public record NodeConfig(
        Environment environment,
        Path data,
        List<Path> businesses,
        IngressSettings http,
        NodeSettings node,
        ConnectorSettings connectors,
        Duration retention,
        boolean acceptLoss,
        boolean allowLostRules,
        Duration shutdown,
        TracingSettings tracing,
        LogForm log,
        ConfiguredStore store,
        @Nullable Supplier<ClusterSettings> cluster,
        ConfigReport report,
        PersonalSettings personal,
        ConfigSource source) {

    /** Creates a configuration whose other keys have their defaults. */
    public NodeConfig(
            Environment environment,
            Path data,
            List<Path> businesses,
            IngressSettings http,
            NodeSettings node,
            ConnectorSettings connectors,
            Duration retention,
            boolean acceptLoss,
            boolean allowLostRules,
            Duration shutdown,
            TracingSettings tracing,
            LogForm log,
            @Nullable CassandraSettings cassandra,
            @Nullable Supplier<ClusterSettings> cluster,
            ConfigReport report,
            PersonalSettings personal) {
        this(
                environment,
                data,
                businesses,
                http,
                node,
                connectors,
                retention,
                acceptLoss,
                allowLostRules,
                shutdown,
                tracing,
                log,
                cassandra == null
                        ? StoreSection.read(ConfigSource.DEFAULTS, environment)
                        : new ConfiguredCassandra(cassandra),
                cluster,
                report,
                personal,
                ConfigSource.DEFAULTS);
    }

    /** Creates a configuration without a report, and without settings for personal data. */
    public NodeConfig(
            Environment environment,
            Path data,
            List<Path> businesses,
            IngressSettings http,
            NodeSettings node,
            ConnectorSettings connectors,
            Duration retention,
            boolean acceptLoss,
            boolean allowLostRules,
            Duration shutdown,
            TracingSettings tracing,
            LogForm log,
            @Nullable CassandraSettings cassandra,
            @Nullable Supplier<ClusterSettings> cluster) {
        this(
                environment,
                data,
                businesses,
                http,
                node,
                connectors,
                retention,
                acceptLoss,
                allowLostRules,
                shutdown,
                tracing,
                log,
                cassandra,
                cluster,
                new ConfigReport(null, List.of(), Map.of(), List.of()));
    }

    /** Creates a configuration without settings for personal data. */
    public NodeConfig(
            Environment environment,
            Path data,
            List<Path> businesses,
            IngressSettings http,
            NodeSettings node,
            ConnectorSettings connectors,
            Duration retention,
            boolean acceptLoss,
            boolean allowLostRules,
            Duration shutdown,
            TracingSettings tracing,
            LogForm log,
            @Nullable CassandraSettings cassandra,
            @Nullable Supplier<ClusterSettings> cluster,
            ConfigReport report) {
        this(
                environment,
                data,
                businesses,
                http,
                node,
                connectors,
                retention,
                acceptLoss,
                allowLostRules,
                shutdown,
                tracing,
                log,
                cassandra,
                cluster,
                report,
                PersonalSettings.NONE);
    }

    /**
     * Reads the configuration. Refused with KON-1001 if a value is missing or of the wrong type, or a key is unknown.
     */
    public static NodeConfig load(@Nullable Path file, Map<String, String> environment) {
        try {
            var defaults = Declaration.OF_NODE.defaults();
            if (file == null) {
                return read(defaults, null, environment);
            }
            var read = new ConfigFile(file);
            var all = read.config().withFallback(defaults.atKey("kontor")).resolve();
            ConfigCheck.check(read, all, Declaration.OF_NODE);
            return read(all.getConfig("kontor"), read, environment);
        } catch (ConfigException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the configuration cannot be used: " + e.getMessage() + "; conf/kontor.conf explains every key",
                    e);
        }
    }

    private static NodeConfig read(Config keys, @Nullable ConfigFile file, Map<String, String> variables) {
        var source = new ConfigSource(Declaration.OF_NODE, keys, variables);
        var environment = source.choice("environment", Environment.class);
        var store = StoreSection.read(source, environment);
        var connectors = ConnectorSettings.read(source, environment);
        var personal = PersonalSection.read(source);
        var _ = BackupSection.read(source);
        var remarks = Variables.unread(Declaration.OF_NODE, source);
        if (file != null) {
            remarks.addAll(file.remarks());
        }
        if (store.shared() && !source.flag("cluster.insecure-network")) {
            store.unencrypted().ifPresent(remarks::add);
        }
        var inFile = ConfigReport.values(keys, Declaration.OF_NODE.defaults());
        var config = new NodeConfig(
                environment,
                source.path("data"),
                source.list("businesses").stream()
                        .map(jar -> ConfigSource.required(jar, "businesses"))
                        .toList(),
                HttpSection.read(source, environment, connectors.madeUp(environment)),
                node(source, store.shared()),
                connectors,
                retention(source),
                source.flag("store.accept-loss"),
                false,
                source.duration("shutdown"),
                TracingSection.read(source),
                source.choice("log", LogForm.class),
                store,
                store.shared() ? () -> ClusterSection.read(source, store, environment) : null,
                new ConfigReport(file == null ? null : file.description(), inFile, source.used(), remarks),
                personal,
                source);
        // Refuses invalid entries at the start.
        var _ = config.provisions();
        var _ = FilesSection.read(config, () -> "");
        return config;
    }

    // Users often write "0" to mean "forever".
    private static Duration retention(ConfigSource source) {
        var retention = source.duration("retention");
        if (retention.isZero()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.retention is 0, which would delete every message at once; to keep them all, write 36500 days");
        }
        return retention;
    }

    private static NodeSettings node(ConfigSource source, boolean clustered) {
        int inMemory = source.number("runs.in-memory-per-shard");
        int waiting = source.number("runs.waiting-per-subject");
        // Whoever has lowered only the first wants senders to be refused early.
        var isInherited = inMemory < NodeSettings.DEFAULT.maxRuns() && waiting == NodeSettings.DEFAULT.maxWaiting();
        return new NodeSettings(
                source.number("shards"),
                inMemory,
                source.number("runs.each.page"),
                source.number("runs.each.pages-in-flight"),
                source.duration("runs.timer-horizon"),
                source.duration("entities.idle"),
                source.duration("entities.patience"),
                clustered,
                isInherited ? inMemory : waiting);
    }

    /** Returns the settings with which the {@link #store} is opened. */
    public StoreSite site() {
        var backup = BackupSection.read(source);
        return new StoreSite(
                data, node.shards(), acceptLoss, !store.shared() && StagingFolder.isMarked(data) ? null : backup);
    }

    /** Returns the settings of Cassandra, or null for any other store. */
    public @Nullable CassandraSettings cassandra() {
        return store instanceof ConfiguredCassandra(var settings) ? settings : null;
    }

    /** Returns the settings, secrets and data sources of the businesses. */
    public ProvisionSettings provisions() {
        return ProvisionSection.read(source);
    }

    /** Returns whether this is a production node, on which nothing may be simulated. */
    public boolean production() {
        return environment == Environment.PRODUCTION;
    }

    /**
     * Refuses (KON-1231) a production node without authentication: a reverse proxy can make every request appear to
     * come from this machine.
     */
    public void refuseOpenProduction() {
        if (production() && http.open()) {
            throw new KontorException(
                    Code.NO_KEY_IN_PRODUCTION,
                    "in production a node needs keys, also on " + http.host()
                            + ", where a proxy would let everybody in; set KONTOR_HTTP_KEYS=\"name=$(openssl rand -hex 32)\""
                            + " or http.keys-file, or make a key with ./kontor keys add NAME --role admin --data FOLDER");
        }
    }

    /**
     * Returns the settings of the keys for personal data. By default they are in the store's database if that can have
     * them, or else in the data folder of a single node; the nodes of a cluster share no folder.
     */
    public PersonalSettings personalKeys() {
        var settings = store.keyStorage().map(personal::orInDatabase).orElse(personal);
        return store.shared() ? settings : settings.orIn(data.resolve("personal-keys"));
    }

    /** Returns a copy with another data folder. */
    public NodeConfig withData(Path folder) {
        return with(folder, businesses, http, allowLostRules, shutdown);
    }

    /** Returns a copy with additional business jars. */
    public NodeConfig withBusinesses(List<Path> more) {
        var all = new ArrayList<>(businesses);
        all.addAll(more);
        return with(data, all, http, allowLostRules, shutdown);
    }

    /** Returns a copy with another HTTP port. */
    public NodeConfig withPort(int port) {
        return with(data, businesses, http.withPort(port), allowLostRules, shutdown);
    }

    /** Returns a copy with another value of {@link #allowLostRules}. */
    public NodeConfig withLostRules(boolean allowed) {
        return with(data, businesses, http, allowed, shutdown);
    }

    /** Returns a copy with another value of {@link #shutdown}. */
    public NodeConfig withShutdown(Duration limit) {
        return with(data, businesses, http, allowLostRules, limit);
    }

    private NodeConfig with(Path folder, List<Path> jars, IngressSettings side, boolean lostRules, Duration limit) {
        return new NodeConfig(
                environment,
                folder,
                jars,
                side,
                node,
                connectors,
                retention,
                acceptLoss,
                lostRules,
                limit,
                tracing,
                log,
                store,
                cluster,
                report,
                personal,
                source);
    }
}
