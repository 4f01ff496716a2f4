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
import kontor.store.cassandra.CassandraSettings;
import kontor.store.personal.PersonalSettings;
import org.jspecify.annotations.Nullable;

/**
 * How a node is configured: {@code kontor.conf} on top of the defaults, and the environment on top of both. Every key is
 * explained in {@code conf/kontor.conf}. Each part is read by a class of its own.
 *
 * @param environment what the node is for
 * @param data the data folder
 * @param businesses business jars
 * @param http the HTTP side
 * @param node how shards and runs work
 * @param connectors the ways to the world outside
 * @param retention how long messages and their runs are kept
 * @param acceptLoss open the store even where acknowledged writes were lost
 * @param allowLostRules start although open runs name rules that are gone
 * @param shutdown how long runs at work may take to finish when the node is stopped
 * @param tracing where traces go
 * @param log how the log is written
 * @param cassandra the store of a cluster, null for the embedded one
 * @param cluster how the node finds the others, null on its own; refused with KON-1204 when asked, since commands that only look
 *     at the store have no place in the cluster
 * @param report what was given, and where
 * @param personal the keys of persons, as they are configured; see {@link #personalKeys}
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
        PersonalSettings personal) {

    /** A configuration that says nothing about the keys of persons. */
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
     * Reads the configuration; refused (KON-1001) when a value is missing or of the wrong kind, or when the file has a key that
     * no node has.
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
                    "KON-1001",
                    "the configuration cannot be used: " + e.getMessage() + "; conf/kontor.conf explains every key",
                    e);
        }
    }

    private static NodeConfig read(
            Config all, @Nullable ConfigFile file, List<Setting> inFile, Map<String, String> variables) {
        var config = all.getConfig("kontor");
        var source = new Source(config, variables, new ConcurrentSkipListMap<>());
        var environment = source.choice("KONTOR_ENV", "environment", Environment.class);
        var cassandra = CassandraPart.read(source, environment);
        var connectors = ConnectorSettings.read(source, environment);
        var personal = PersonalPart.read(source);
        var remarks = Variables.unread(variables, config);
        if (file != null) {
            remarks.addAll(file.remarks());
        }
        var open = CassandraPart.warning(source, cassandra);
        if (open != null) {
            remarks.add(open);
        }
        return new NodeConfig(
                environment,
                source.path("KONTOR_DATA", "data"),
                config.getStringList("businesses").stream()
                        .map(jar -> Source.required(jar, "businesses"))
                        .toList(),
                HttpPart.read(source, connectors.madeUp(environment)),
                node(config, cassandra != null),
                connectors,
                retention(config),
                config.getBoolean("store.accept-loss"),
                false,
                config.getDuration("shutdown"),
                TracingPart.read(source),
                source.choice("KONTOR_LOG", "log", LogForm.class),
                cassandra,
                cassandra == null
                        ? null
                        : () -> ClusterPart.read(source, "cassandra/" + cassandra.keyspace(), environment),
                new ConfigReport(file == null ? null : file.description(), inFile, source.used(), remarks),
                personal);
    }

    // "0" is meant as "for ever" as often as not.
    private static Duration retention(Config config) {
        var retention = config.getDuration("retention");
        if (retention.isZero()) {
            throw new KontorException(
                    "KON-1001",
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

    /** Whether it is for customers: nothing may be made up or stood in for. */
    public boolean production() {
        return environment == Environment.PRODUCTION;
    }

    /**
     * Refuses (KON-1231) a node for customers that anybody may call: a proxy in front of it can make every request look as if
     * it came from this machine.
     */
    public void refuseOpenProduction() {
        if (production() && http.open()) {
            throw new KontorException(
                    "KON-1231",
                    "in production a node needs keys, also on " + http.host()
                            + ", where a proxy would let everybody in; set KONTOR_HTTP_KEYS=\"name=$(openssl rand -hex 32)\""
                            + " or http.keys-file, or make a key with ./kontor keys add NAME --role admin --data FOLDER");
        }
    }

    /** The keys of persons. A single node has them in its data folder unless told; the nodes of a cluster have no folder in common. */
    public PersonalSettings personalKeys() {
        return cassandra == null ? personal.orIn(data.resolve("personal-keys")) : personal;
    }

    /** The same with another data folder. */
    public NodeConfig withData(Path folder) {
        return with(folder, businesses, http, allowLostRules, shutdown);
    }

    /** The same with business jars added. */
    public NodeConfig withBusinesses(List<Path> more) {
        var all = new ArrayList<>(businesses);
        all.addAll(more);
        return with(data, all, http, allowLostRules, shutdown);
    }

    /** The same on another port. */
    public NodeConfig withPort(int port) {
        return with(data, businesses, http.withPort(port), allowLostRules, shutdown);
    }

    /** The same, starting or not although open runs name rules that are gone. */
    public NodeConfig withLostRules(boolean allowed) {
        return with(data, businesses, http, allowed, shutdown);
    }

    /** The same with another time for runs at work to finish when the node is stopped. */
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
                personal);
    }
}
