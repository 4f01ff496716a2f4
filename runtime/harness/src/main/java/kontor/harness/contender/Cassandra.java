package kontor.harness.contender;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.system.BenchException;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;

/** One Cassandra, and clusters of Kontor on it, each in a keyspace of its own. */
public final class Cassandra implements StoreServer {
    // The tests' own settings are made for a short life.
    private static final List<String> FLAGS = List.of("-Xms2g", "-Xmx2g", "-XX:TieredStopAtLevel=4");
    private static final Pattern VERSION = Pattern.compile("cassandra-all-([\\d.]+)\\.jar");

    private final CassandraServer server;
    private final ProcessHandle process;
    private final String version;
    private int keyspaces;

    /** Has Maven fetch it, and starts it with its data in a folder. */
    public Cassandra(Sources sources, Path folder) {
        Tools.maven(sources.root().resolve("pom.xml"), folder, "-N", "-Dquick", "antrun:run@cassandra");
        var classPath = sources.root().resolve("target/cassandra.classpath");
        System.setProperty("kontor.cassandra.classpath", classPath.toString());
        var jar = VERSION.matcher(Folders.read(classPath));
        version = jar.find() ? jar.group(1) : "";
        server = CassandraServer.create(folder);
        try {
            process = server.start(FLAGS);
        } catch (IllegalStateException e) {
            throw BenchException.failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String settings() {
        return "Cassandra " + version + ", one server, commitlog_sync: batch, " + String.join(" ", FLAGS);
    }

    @Override
    public Kontor cluster(Build build, int size, List<Path> businesses, Path folder, Path conf) {
        var ports = Stream.generate(FreePorts::one).limit(size).toList();
        var seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        var keyspace = "bench_" + ++keyspaces;
        var nodes = new ArrayList<Node>();
        for (int port : ports) {
            var environment = Map.ofEntries(
                    Map.entry("KONTOR_CONF", conf.toString()),
                    Map.entry("KONTOR_STORE", "cassandra"),
                    Map.entry(
                            "KONTOR_CASSANDRA_CONTACT_POINTS",
                            "127.0.0.1:" + server.address().getPort()),
                    Map.entry("KONTOR_CASSANDRA_KEYSPACE", keyspace),
                    Map.entry("KONTOR_CLUSTER_PORT", Integer.toString(port)),
                    Map.entry("KONTOR_CLUSTER_SEEDS", seeds));
            nodes.add(new Node(build, businesses, Folders.create(folder.resolve("node-" + port)), environment));
        }
        return Kontor.of(build, nodes, process).counting(this::counters, () -> server.compactedBytes(keyspace));
    }

    private Sample counters() {
        return new Sample().with(Figure.REQUESTS, (double) server.requests()).with(Figure.MUTATIONS, (double)
                server.mutations());
    }

    @Override
    public void close() {
        server.kill();
    }
}
