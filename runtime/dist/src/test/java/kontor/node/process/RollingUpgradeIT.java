package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.node.access.Caller;
import kontor.node.history.HistoryReader;
import kontor.node.history.LoadDriver;
import kontor.node.history.Nodes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of an {@link EarlierRelease} are upgraded as docs/cluster.md says, under load, and one of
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
    private final Assignments tasks = new Assignments();
    private EarlierRelease earlier;
    private CassandraServer cassandra;
    private PostgresServer postgres;
    private List<Path> businesses;
    private LoadDriver load;

    @Test
    void nothingIsLostOrDoubledInAnUpgradeFromTheFirstClusterRelease() throws Exception {
        start(EarlierRelease.get("1aa8919", "0.1.0"), cassandra());
        upgradeUnderLoad();
    }

    @Test
    void nothingIsLostOrDoubledInAnUpgradeFromTheLastReleaseOnCassandra() throws Exception {
        start(EarlierRelease.get("cd435e9", "0.2.0"), cassandra());
        upgradeUnderLoad();
    }

    @Test
    void nothingIsLostOrDoubledInAnUpgradeFromTheLastReleaseOnPostgres() throws Exception {
        start(EarlierRelease.get("cd435e9", "0.2.0"), postgres());
        upgradeUnderLoad();
    }

    private ClusterStore cassandra() throws IOException {
        cassandra = CassandraServer.create(folder.resolve("cassandra"));
        cassandra.start();
        return ClusterStore.cassandra(cassandra.address().getPort(), "kontor");
    }

    private ClusterStore postgres() throws SQLException {
        postgres = PostgresServer.create();
        return ClusterStore.postgres(
                List.of(postgres.port()), postgres.newDatabase(), PostgresServer.USER + ":" + postgres.password());
    }

    private void start(EarlierRelease release, ClusterStore store) throws IOException {
        earlier = release;
        businesses = List.of(
                earlier.business(folder, "kontor.node.history.Ledger", LEDGER),
                earlier.business(folder, "trips.Trips", TRIPS));
        configure(1);
        var ports = Stream.generate(FreePorts::one).limit(NODES).toList();
        var seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int port : ports) {
            var environment = new HashMap<>(store.environment().through(direct -> direct));
            environment.put("KONTOR_CONF", folder.resolve("kontor.conf").toString());
            environment.put("KONTOR_PERSONAL_KEYS", folder.resolve("keys").toString());
            environment.put("KONTOR_CLUSTER_PORT", Integer.toString(port));
            if (store.needsSeeds()) {
                environment.put("KONTOR_CLUSTER_SEEDS", seeds);
            }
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
    void stop() throws IOException {
        nodes.forEach(NodeProcess::close);
        if (cassandra != null) {
            cassandra.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    private void upgradeUnderLoad() throws IOException {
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
            tasks.verify(callers());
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
        bookings.advance(callers(), nodes.stream().allMatch(node -> node.jar().equals(NodeProcess.JAR)));
        tasks.assign(callers());
        say(cluster + ": " + callers().getFirst().get("/cluster").text());
    }

    private List<Caller> callers() {
        return nodes.stream().map(node -> new Caller(node.url().toString(), "")).toList();
    }

    private static void say(String what) {
        System.err.println("RollingUpgradeIT: " + what);
    }
}
