package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import kontor.ingress.IngressSettings;
import kontor.pekko.ClusterSettings;
import kontor.pekko.NodeSettings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings;
import kontor.store.personal.PersonalSettings;
import org.jspecify.annotations.Nullable;

/**
 * A node's configuration: {@code kontor.conf} overrides the defaults, and environment variables override both.
 * {@code conf/kontor.conf} explains every key. Each section is read by a class of its own.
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
 * @param cassandra the store of a cluster, or null for the embedded store
 * @param cluster how the node finds the others, or null for a single node; read lazily, and only then refused with
 *     KON-1204, because commands that only use the store do not join the cluster
 * @param report the settings that override defaults, with their origins
 * @param personal the configured keys for personal data; see {@link #personalKeys}
 * @param provisions the settings and secrets of the businesses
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
        @Nullable CassandraSettings cassandra,
        @Nullable Supplier<ClusterSettings> cluster,
        ConfigReport report,
        PersonalSettings personal,
        ProvisionSettings provisions) {

    /** Creates a configuration without settings and secrets for the businesses. */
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
                cassandra,
                cluster,
                report,
                personal,
                ProvisionSettings.NONE);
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
            var defaults = ConfigFactory.parseResources(NodeConfig.class.getClassLoader(), "kontor-defaults.conf");
            if (file == null) {
                return read(defaults, null, List.of(), environment);
            }
            var read = new ConfigFile(file);
            var all = read.config().withFallback(defaults).resolve();
            ConfigCheck.check(read, all, defaults);
            return read(all, read, ConfigReport.values(all, defaults), environment);
        } catch (ConfigException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the configuration cannot be used: " + e.getMessage() + "; conf/kontor.conf explains every key",
                    e);
        }
    }

    private static NodeConfig read(
            Config all, @Nullable ConfigFile file, List<Setting> inFile, Map<String, String> variables) {
        var config = all.getConfig("kontor");
        var source = new ConfigSource(config, variables, new ConcurrentSkipListMap<>());
        var environment = source.choice("KONTOR_ENV", "environment", Environment.class);
        var cassandra = StoreSection.read(source, environment);
        var connectors = ConnectorSettings.read(source, environment);
        var personal = PersonalSection.read(source);
        var remarks = Variables.unread(variables, config);
        if (file != null) {
            remarks.addAll(file.remarks());
        }
        var open = StoreSection.warning(source, cassandra);
        if (open != null) {
            remarks.add(open);
        }
        return new NodeConfig(
                environment,
                source.path("KONTOR_DATA", "data"),
                config.getStringList("businesses").stream()
                        .map(jar -> ConfigSource.required(jar, "businesses"))
                        .toList(),
                HttpSection.read(source, connectors.madeUp(environment)),
                node(config, cassandra != null),
                connectors,
                retention(config),
                config.getBoolean("store.accept-loss"),
                false,
                config.getDuration("shutdown"),
                TracingSection.read(source),
                source.choice("KONTOR_LOG", "log", LogForm.class),
                cassandra,
                cassandra == null
                        ? null
                        : () -> ClusterSection.read(source, "cassandra/" + cassandra.keyspace(), environment),
                new ConfigReport(file == null ? null : file.description(), inFile, source.used(), remarks),
                personal,
                ProvisionSection.read(source));
    }

    // Users often write "0" to mean "forever".
    private static Duration retention(Config config) {
        var retention = config.getDuration("retention");
        if (retention.isZero()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.retention is 0, which would delete every message at once; to keep them all, write 36500 days");
        }
        return retention;
    }

    private static NodeSettings node(Config config, boolean clustered) {
        var runs = config.getConfig("runs");
        return new NodeSettings(
                config.getInt("shards"),
                runs.getInt("in-memory-per-shard"),
                runs.getInt("each.page"),
                runs.getInt("each.pages-in-flight"),
                runs.getDuration("timer-horizon"),
                config.getDuration("entities.idle"),
                config.getDuration("entities.patience"),
                clustered);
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
     * Returns the settings of the keys for personal data. A single node stores them in its data folder by default; the
     * nodes of a cluster share no folder.
     */
    public PersonalSettings personalKeys() {
        return cassandra == null ? personal.orIn(data.resolve("personal-keys")) : personal;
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
                cassandra,
                cluster,
                report,
                personal,
                provisions);
    }
}
