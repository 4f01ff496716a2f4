package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.node.history.Entry.Sent;
import kontor.node.history.HistoryReader;
import kontor.node.history.Ledger;
import kontor.node.history.LoadDriver;
import kontor.node.history.Nodes;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes and a Cassandra as processes, under load; what can fail fails. After each fault, every entry that was acknowledged,
 * and every effect of it, is there once.
 */
@UsesCluster
@Order(0) // The longest test of the module.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterChaosIT {
    /** The least seconds that a node is paused. It is always paused until the others have taken over. */
    private static final int STILL = Chaos.size(0, 90);
    /** Seconds without Cassandra: longer than any time-out. */
    private static final int AWAY = Chaos.size(20, 60);
    /** The seconds of load before and after a fault. */
    private static final int CALM = Chaos.size(2, 5);

    private static final int NODES = 3;
    /** How many nodes are killed or restarted in turn. Each is the oldest when its turn comes, so the case repeats. */
    private static final int TURNS = Chaos.size(1, NODES);

    private static final int BACKUPS = Integer.getInteger("kontor.backups", Chaos.size(1, 5));

    private static final int CLIENTS = 12;
    /** Low enough for two cores to keep up, next to everything else that runs on them. */
    private static final double PER_SECOND = Chaos.size(6, 12);
    /** Each shard costs a claim and a recovery at each takeover, and adds no other case. */
    private static final int SHARDS = Chaos.size(18, 128);
    /** Enough subjects to reach shards on every node. */
    private static final int SUBJECTS = 48;

    @TempDir
    static Path folder;

    private final long seed = System.nanoTime();
    private final Random random = new Random(seed);
    private final List<Sent> all = new ArrayList<>();
    private Instant ready;
    private CassandraServer cassandra;
    private ClusterProcesses cluster;
    private Nodes clients;
    private HistoryReader reader;
    private LoadDriver load;

    @BeforeAll
    void start() throws IOException {
        say("seed " + seed);
        var began = Instant.now();
        cassandra = CassandraServer.create(folder.resolve("cassandra"));
        cassandra.start();
        Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = " + SHARDS);
        cluster = ClusterProcesses.start(
                folder, cassandra.address().getPort(), NODES, List.of(BusinessJar.of(folder, Ledger.class)), "chaos");
        clients = cluster.clients();
        reader = new HistoryReader(clients);
        ready = Instant.now();
        say("three nodes are ready after " + Duration.between(began, ready).toSeconds() + " s");
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            clients.close();
            cluster.close();
        }
        cassandra.close();
    }

    @BeforeEach
    void everybodyIsThere() throws IOException {
        cluster.makeWhole();
    }

    @AfterEach
    void clientsRest() {
        if (load != null) {
            load.stop();
        }
    }

    @Test
    @Order(0)
    void aKeyWorksOnEveryNodeAtOnceAndIsRevokedOnAll() {
        var nodes = IntStream.range(0, NODES)
                .mapToObj(i -> new Caller(cluster.node(i).url().toString(), ""))
                .toList();
        // From all nodes at one time, and more than the store keeps versions. Readers' keys leave the nodes open.
        var keys = IntStream.range(0, 21)
                .parallel()
                .mapToObj(i -> nodes.get(i % NODES)
                        .post("/keys", "{'name':'k" + i + "','roles':['reader']}")
                        .at("/key"))
                .toList();
        for (var node : nodes) {
            assertThat(keys).map(key -> node.with(key).get("/keys").status()).containsOnly(403);
        }
        assertThat(nodes.getLast().post("/keys/k0/revoke", "").status()).isEqualTo(200);
        nodes.forEach(node ->
                Caller.await(() -> node.with(keys.getFirst()).get("/auth/me").status() == 401));
    }

    @Test
    @Order(1)
    void nodesAreKilledInTurn() throws IOException {
        load("kill");
        pass(CALM);
        var from = load.rates().second();
        for (int i = 0; i < TURNS; i++) {
            cluster.node(i).kill();
            takeover("node " + i + " was killed");
            cluster.node(i).restart();
        }
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(2)
    @EnabledIfSystemProperty(named = Chaos.PROPERTY, matches = Chaos.LONG)
    void aNodeStandsStillForLongerThanTheTakeover() throws IOException {
        load("still");
        pass(CALM);
        var from = load.rates().second();
        cluster.node(0).pause();
        takeover("node 0 was stopped");
        pass(STILL - (load.rates().second() - from));
        cluster.node(0).resume();
        await("the node that was away leaves", () -> !cluster.node(0).isAlive());
        cluster.node(0).restart();
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(3)
    void aNodeStandsStillBetweenAWriteAndItsAcknowledgement() throws IOException {
        load("between");
        pass(CALM);
        var from = load.rates().second();
        // The node is paused when its writes are in Cassandra but the responses are still in transit.
        cluster.holdAnswersOfStore(1);
        LockSupport.parkNanos(Duration.ofMillis(100 + random.nextInt(200)).toNanos());
        cluster.node(1).pause();
        cluster.releaseAnswersOfStore();
        takeover("node 1 was stopped between write and acknowledgement");
        pass(STILL - (load.rates().second() - from));
        cluster.node(1).resume();
        await("the node that was away leaves", () -> !cluster.node(1).isAlive());
        cluster.node(1).restart();
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(4)
    @EnabledIfSystemProperty(named = Chaos.PROPERTY, matches = Chaos.LONG)
    void nodesStandStillForMoments() throws IOException {
        load("moments");
        pass(CALM);
        var from = load.rates().second();
        for (int i = 0; i < 15; i++) {
            var node = cluster.node(random.nextInt(NODES));
            node.pause();
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(1_500)).toNanos());
            node.resume();
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(300)).toNanos());
        }
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(5)
    void aNodeIsCutOffFromTheOthersButNotFromTheStore() throws IOException {
        load("cut");
        pass(CALM);
        var from = load.rates().second();
        cluster.cutOff(2);
        takeover("node 2 was cut off");
        await("the smaller side leaves", () -> !cluster.node(2).isAlive());
        assertThat(cluster.node(0).isAlive() && cluster.node(1).isAlive())
                .as("the larger side stays")
                .isTrue();
        cluster.heal();
        cluster.node(2).restart();
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(6)
    void theStoreIsGoneForAWhile() throws IOException {
        load("store");
        pass(CALM);
        var from = load.rates().second();
        cassandra.kill();
        pass(AWAY);
        cassandra.start();
        takeover("Cassandra was back");
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(7)
    @EnabledIfSystemProperty(named = Chaos.PROPERTY, matches = Chaos.LONG)
    void theStoreStandsStill() throws IOException {
        load("frozen");
        pass(CALM);
        var from = load.rates().second();
        cassandra.freeze();
        pass(15);
        cassandra.thaw();
        takeover("Cassandra went on");
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(8)
    void nodesAreRestartedInTurn() throws IOException {
        load("rolling");
        pass(CALM);
        var from = load.rates().second();
        for (int i = 0; i < TURNS; i++) {
            assertThat(cluster.node(i).stop()).isIn(0, 143);
            cluster.node(i).restart();
        }
        nothingIsLostOrDoubled(from);
    }

    @Test
    @Order(9)
    void backupsUnderLoadRefuseNobodyAndEachRestoresEveryEffectOnce() throws IOException {
        load = new LoadDriver(clients, "backup", PER_SECOND, random.nextLong(), Patience.USUAL).start(CLIENTS);
        pass(CALM);
        var backups = new ClusterBackups(folder, cluster.node(0).environment(), load);
        var made = new ArrayList<ClusterBackups.Made>();
        for (int i = 0; i < BACKUPS; i++) {
            made.add(backups.make());
            say("a backup of %d nodes held writes for %d ms"
                    .formatted(made.getLast().nodes(), made.getLast().heldMillis()));
        }
        nothingIsLostOrDoubled(0);
        assertThat(load.again()).as("refused or repeated").isEmpty();
        assertThat(made).map(ClusterBackups.Made::nodes).containsOnly(NODES);
        if (BACKUPS > 1) {
            made.set(0, backups.throughKeyspace(made.getFirst()));
        }
        for (var one : made) {
            assertThat(backups.faultsOfRestored(one)).isEmpty();
        }
    }

    /** The state after each fault is final: no node that was away has added to it later. */
    @Test
    @Order(10)
    void allOfItIsStillThereOnceAtTheEnd() throws IOException {
        load("last");
        pass(CALM);
        load.stop();
        all.addAll(load.sent());
        assertThat(reader.check(all, "", ready)).as(cluster.logs()).isEmpty();
    }

    private void load(String era) {
        load = new LoadDriver(clients, era, PER_SECOND, random.nextLong()).start(CLIENTS);
    }

    /** How long it takes from now until every shard answers. */
    private void takeover(String after) {
        var took = load.probe(SUBJECTS);
        assertThat(took).as(load.surprises().toString()).hasSize(SUBJECTS);
        say("%s; every shard answered after %.1f s, three quarters after %.1f s, half of them after %.2f s"
                .formatted(
                        after,
                        took.getLast() / 1e3,
                        took.get(took.size() * 3 / 4) / 1e3,
                        took.get(took.size() / 2) / 1e3));
    }

    private void nothingIsLostOrDoubled(int from) throws IOException {
        var to = load.rates().second();
        pass(CALM);
        load.stop();
        say("%s: %d entries; %s; sent again %s"
                .formatted(load.era(), load.sent().size(), load.rates().table(from, to), load.again()));
        assertThat(load.surprises()).as(cluster.logs()).isEmpty();
        var faults = reader.check(load.sent(), load.era(), load.began());
        assertThat(faults).as(cluster.logs()).isEmpty();
        all.addAll(load.sent());
    }

    private void await(String what, BooleanSupplier condition) throws IOException {
        var until = System.nanoTime() + Patience.USUAL.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what + cluster.logs()).isLessThan(until);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    /** Lets time pass under load. */
    private static void pass(long seconds) {
        var until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private static void say(String what) {
        System.err.println("ClusterChaosIT: " + what);
    }
}
