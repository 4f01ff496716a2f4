package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.access.Caller;
import kontor.node.history.HistoryReader;
import kontor.node.history.LoadDriver;
import kontor.node.history.Nodes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of the {@link EarlierRelease} on Cassandra are upgraded as docs/cluster.md says, under load, and one of
 * them goes back on the way. The businesses stay as that release compiled them.
 */
@UsesCluster
@TakesMinutes
class RollingUpgradeIT {
    private static final int NODES = 3;
    private static final int SUBJECTS = 24;
    private static final Path LEDGER =
            NodeProcess.ROOT.resolve("runtime/node/src/test/java/kontor/node/history/Ledger.java");
    private static final Path TRIPS =
            NodeProcess.ROOT.resolve("runtime/dist/src/test/resources/upgrade/trips/Trips.java");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Bookings bookings = new Bookings();
    private EarlierRelease earlier;
    private CassandraServer cassandra;
    private List<Path> businesses;
    private LoadDriver load;

    @BeforeEach
    void startTheEarlierRelease() throws IOException, InterruptedException {
        earlier = EarlierRelease.get();
        businesses = List.of(
                earlier.business(folder, "kontor.node.history.Ledger", LEDGER),
                earlier.business(folder, "trips.Trips", TRIPS));
        cassandra = CassandraServer.create(folder.resolve("cassandra"));
        cassandra.start();
        configure(1);
        var ports = Stream.generate(FreePorts::one).limit(NODES).toList();
        var seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int port : ports) {
            var environment = Map.of(
                    "KONTOR_CONF",
                    folder.resolve("kontor.conf").toString(),
                    "KONTOR_STORE",
                    "cassandra",
                    "KONTOR_CASSANDRA_CONTACT_POINTS",
                    "127.0.0.1:" + cassandra.address().getPort(),
                    "KONTOR_PERSONAL_KEYS",
                    folder.resolve("keys").toString(),
                    "KONTOR_CLUSTER_PORT",
                    Integer.toString(port),
                    "KONTOR_CLUSTER_SEEDS",
                    seeds);
            var home = Files.createDirectories(folder.resolve("node-" + nodes.size()));
            nodes.add(new NodeProcess(earlier.jar(), home, businesses, environment, NodeProcess.FLAGS));
            // The first node creates the tables and forms the cluster.
            nodes.getFirst().awaitReady();
        }
        for (var node : nodes) {
            node.awaitReady();
        }
    }

    private void configure(int version) throws IOException {
        Files.writeString(
                folder.resolve("kontor.conf"),
                "kontor { shards = 18, cluster.app-version = \"%d\" }".formatted(version));
    }

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
        if (cassandra != null) {
            cassandra.close();
        }
    }

    @Test
    void nothingIsLostOrDoubledWhileOldAndNewNodesShareACluster() throws IOException {
        long seed = System.nanoTime();
        say("seed " + seed + ", logs in " + folder);
        try (var clients = new Nodes(nodes.stream().map(NodeProcess::url).toList())) {
            load = new LoadDriver(clients, "upgrade", 3, seed).start(6);
            work("three old nodes");
            upgradeTheSchema();
            configure(2);
            upgrade(0, "an old coordinator and a new node");
            upgrade(1, "an old coordinator and two new nodes");
            nodes.get(1).kill();
            nodes.get(1).restartAs(earlier.jar(), NodeProcess.FLAGS);
            work("a killed new node is old again");
            upgrade(2, "a new coordinator and an old node");
            upgrade(1, "three new nodes");
            load.stop();

            say(load.sent().size() + " entries; sent again " + load.again());
            assertThat(load.surprises()).isEmpty();
            bookings.finish(callers());
            assertThat(new HistoryReader(clients).check(load.sent(), load.era(), load.began()))
                    .isEmpty();
        }
        for (var node : nodes) {
            assertThat(node.log().lines()).noneMatch(line -> line.matches("(?i).*(failed to|not) (de)?serialize.*"));
        }
    }

    private void upgradeTheSchema() throws IOException {
        var arguments = new ArrayList<>(List.of("schema"));
        businesses.forEach(jar -> arguments.addAll(List.of("--business", jar.toString())));
        NodeProcess.command(folder, nodes.getFirst().environment(), arguments);
    }

    private void upgrade(int node, String result) throws IOException {
        assertThat(nodes.get(node).stop()).isIn(0, 143);
        nodes.get(node).restartAs(NodeProcess.JAR, NodeProcess.FLAGS);
        work(result);
    }

    private void work(String cluster) {
        assertThat(load.probe(SUBJECTS)).as(cluster + ": " + load.surprises()).hasSize(SUBJECTS);
        bookings.advance(callers());
        say(cluster + ": " + callers().getFirst().get("/cluster").text());
    }

    private List<Caller> callers() {
        return nodes.stream().map(node -> new Caller(node.url().toString(), "")).toList();
    }

    private static void say(String what) {
        System.err.println("RollingUpgradeIT: " + what);
    }
}
