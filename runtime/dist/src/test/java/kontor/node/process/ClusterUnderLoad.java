package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.node.history.Bank;
import kontor.node.history.Entry.Sent;
import kontor.node.history.HistoryReader;
import kontor.node.history.Ledger;
import kontor.node.history.LoadDriver;
import kontor.node.history.Nodes;
import kontor.node.process.ClusterProcesses.Link;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Nodes as processes on a store, under load, and the faults that a test can cause among them. After each fault, every
 * entry that was acknowledged, and every effect of it, is there once. A subclass starts a store and chooses the faults.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ClusterUnderLoad {
    /** The seconds of load before and after a fault. */
    static final int CALM = Chaos.size(2, 5);

    static final int CLIENTS = 12;
    /** Low enough for two cores to keep up, next to everything else that runs on them. */
    static final double PER_SECOND = Chaos.size(6, 12);

    /** The least seconds that a node is paused. It is always paused until the others have taken over. */
    private static final int STILL = Chaos.size(0, 90);
    /** Each shard costs a claim and a recovery at each takeover, and adds no other case. */
    private static final int SHARDS = Chaos.size(9, 128);
    /** Enough subjects to reach shards on every node. */
    private static final int SUBJECTS = Chaos.size(32, 48);

    private final long seed = Seeds.one(1);
    final Random random = new Random(seed);
    private final List<Sent> all = new ArrayList<>();
    private final List<Path> businesses = new ArrayList<>();
    private Path folder;
    private Instant ready;
    private HistoryReader reader;
    ClusterProcesses cluster;
    Nodes clients;
    LoadDriver load;

    /** Something that a test does to the nodes or the store. */
    interface Fault {
        void happen() throws IOException;
    }

    /** Starts the nodes on a store that runs. */
    void startNodes(Path folder, ClusterStore store, int count, Path... moreBusinesses) throws IOException {
        say("seed " + seed);
        var began = Instant.now();
        Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = " + SHARDS);
        this.folder = folder;
        businesses.addAll(List.of(moreBusinesses));
        businesses.add(BusinessJar.of(folder, Ledger.class));
        businesses.add(Bank.COMPUTING.jar(folder));
        cluster = ClusterProcesses.start(folder, store, count, businesses);
        clients = cluster.clients();
        reader = new HistoryReader(clients);
        ready = Instant.now();
        say(count + " nodes are ready after " + Duration.between(began, ready).toSeconds() + " s");
    }

    void stopNodes() {
        if (cluster != null) {
            clients.close();
            cluster.close();
        }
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

    /** Causes a fault while clients send, and then compares what they were told with what the nodes have. */
    void underLoad(String era, Fault fault) throws IOException {
        load(era);
        pass(CALM);
        var from = load.rates().second();
        fault.happen();
        nothingIsLostOrDoubled(from);
    }

    void kill(int node) throws IOException {
        cluster.node(node).kill();
        takeover("node " + node + " was killed");
        cluster.node(node).restart();
    }

    void restart(int node) throws IOException {
        assertThat(cluster.node(node).stop()).isIn(0, 143);
        cluster.node(node).restart();
    }

    /** Pauses a node for longer than the takeover. */
    void freeze(int node) throws IOException {
        cluster.node(node).pause();
        wakeAfterTakeover(node, "node " + node + " was stopped");
    }

    /** Pauses a node when its writes are in the store but the responses are still in transit. */
    void freezeBeforeAcknowledgement(int node) throws IOException {
        cluster.holdAnswersOfStore(node);
        LockSupport.parkNanos(Duration.ofMillis(100 + random.nextInt(200)).toNanos());
        cluster.node(node).pause();
        cluster.releaseAnswersOfStore();
        wakeAfterTakeover(node, "node " + node + " was stopped between write and acknowledgement");
    }

    private void wakeAfterTakeover(int node, String after) throws IOException {
        var from = load.rates().second();
        takeover(after);
        pass(STILL - (load.rates().second() - from));
        cluster.node(node).resume();
        await("the node that was away leaves", () -> !cluster.node(node).isAlive());
        cluster.node(node).restart();
    }

    /** Pauses nodes at random, each time for less than the takeover. */
    void freezeForMoments() {
        for (int i = 0; i < 15; i++) {
            var node = cluster.node(random.nextInt(cluster.size()));
            node.pause();
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(1_500)).toNanos());
            node.resume();
            LockSupport.parkNanos(Duration.ofMillis(random.nextInt(300)).toNanos());
        }
    }

    /** Breaks the link to the store of the node with the most shards. A stream of another node must deliver all that was acknowledged. */
    void nodeLosesTheStore(Link link) throws IOException {
        int node = IntStream.range(0, cluster.size())
                .boxed()
                .max(Comparator.comparing(this::shardsOf))
                .orElseThrow();
        var healthy = cluster.node((node + 1) % cluster.size());
        try (var stream = new StreamFollower(healthy.url())) {
            underLoad(link.name().toLowerCase(Locale.ROOT) + "-link", () -> {
                if (link == Link.SLOW) {
                    keepsItsShardsOnASlowLink(node);
                } else {
                    givesItsShardsAway(node, link, new Caller(healthy.url().toString(), ""));
                }
                cluster.linkToStore(node, Link.WHOLE);
                cluster.node(node).awaitReady();
            });
            await(
                    "the stream delivers every entry",
                    () -> load.sent().stream()
                            .allMatch(sent -> !sent.acknowledged()
                                    || stream.has(sent.entry().id())));
        }
    }

    private void givesItsShardsAway(int node, Link link, Caller healthy) throws IOException {
        var name = link.name().toLowerCase(Locale.ROOT);
        var holder = new Caller(
                cluster.node(node).url().toString(),
                healthy.post("/keys", "{'name':'" + name + "','roles':['reader']}")
                        .at("/key"));
        assertThat(holder.get("/auth/me").status()).isEqualTo(200);

        cluster.linkToStore(node, link);
        var revoked = CompletableFuture.supplyAsync(
                () -> List.of(
                        healthy.post("/keys/" + name + "/revoke", "").status(),
                        holder.get("/auth/me").status()),
                Thread::startVirtualThread);
        takeover("the link of node " + node + " to the store was " + name);

        assertThat(revoked.join())
                .as("the revocation, and then the key at the other node")
                .containsExactly(200, 503);
        await("the node has no shards", () -> shardsOf(node) == 0);
    }

    private void keepsItsShardsOnASlowLink(int node) throws IOException {
        cluster.linkToStore(node, Link.SLOW);
        pass(4L * CALM);
        takeover("the link of node " + node + " to the store was slow");
        assertThat(shardsOf(node)).isPositive();
    }

    private int shardsOf(int node) {
        return Integer.parseInt(new Caller(cluster.node(node).url().toString(), "")
                .get("/cluster")
                .at("/items/0/shards"));
    }

    /** Takes the store or a part of it away for some seconds, and waits until every shard answers again. */
    void outage(Fault begin, int seconds, Fault end) throws IOException {
        begin.happen();
        pass(seconds);
        end.happen();
        takeover("the store was back");
    }

    /**
     * Makes backups while clients send, and restores each on a single node.
     *
     * @param emptyStore the variables that name an empty store, through which the first of several backups passes
     */
    void backupsRestoreEveryEffectOnce(String era, int count, Map<String, String> emptyStore) throws IOException {
        load = new LoadDriver(clients, era, PER_SECOND, random.nextLong(), Patience.USUAL).start(CLIENTS);
        pass(CALM);
        var backups = new ClusterBackups(folder, cluster.node(0).environment(), businesses, load);
        var made = new ArrayList<ClusterBackups.Made>();
        for (int i = 0; i < count; i++) {
            made.add(backups.make());
            say("a backup of %d nodes held writes for %d ms"
                    .formatted(made.getLast().nodes(), made.getLast().heldMillis()));
        }
        nothingIsLostOrDoubled(0);
        assertThat(load.again()).as("refused or repeated").isEmpty();
        assertThat(made).map(ClusterBackups.Made::nodes).containsOnly(cluster.size());
        if (count > 1) {
            made.set(0, backups.through(emptyStore, made.getFirst()));
        }
        for (var one : made) {
            assertThat(backups.faultsOfRestored(one)).isEmpty();
        }
    }

    /** Kills nodes in turn among the transfers of a {@link Bank}, and restores a backup from before each kill. */
    void transfersKeepTheirTotal() throws IOException {
        var store = new BankStore(folder.resolve("node-0"), cluster.node(0).environment(), businesses);
        var backups = new ArrayList<Path>();
        try (var bank = new Bank(clients, random)) {
            for (int kill = 0; kill < Chaos.size(1, 2 * cluster.size()); kill++) {
                bank.awaitTransfers(20);
                backups.add(store.backUp("bank-" + kill));
                bank.awaitTransfers(1 + random.nextInt(20));
                var node = cluster.node(kill % cluster.size());
                node.kill();
                bank.awaitTransfers(20);
                node.restart();
            }
            bank.awaitTransfers(20);
            bank.stopAndCheck();
        }
        store.awaitNoReservation();
        for (var backup : backups) {
            store.restoresWithTheSameTotal(backup);
        }
    }

    /** The state after each fault is final: no node that was away has added to it later. */
    void allIsStillThereOnce() throws IOException {
        load("last");
        pass(CALM);
        load.stop();
        all.addAll(load.sent());
        expectNone(reader.check(all, "", ready));
    }

    void load(String era) {
        load = new LoadDriver(clients, era, PER_SECOND, random.nextLong()).start(CLIENTS);
    }

    /** How long it takes from now until every shard answers. */
    void takeover(String after) {
        var took = load.probe(SUBJECTS);
        assertThat(took).as(load.surprises().toString()).hasSize(SUBJECTS);
        say("%s; every shard answered after %.1f s, three quarters after %.1f s, half of them after %.2f s"
                .formatted(
                        after,
                        took.getLast() / 1e3,
                        took.get(took.size() * 3 / 4) / 1e3,
                        took.get(took.size() / 2) / 1e3));
    }

    void nothingIsLostOrDoubled(int from) throws IOException {
        var to = load.rates().second();
        pass(CALM);
        load.stop();
        say("%s: %d entries; %s; sent again %s"
                .formatted(load.era(), load.sent().size(), load.rates().table(from, to), load.again()));
        assertThat(load.surprises()).as(cluster.logs()).isEmpty();
        expectNone(reader.check(load.sent(), load.era(), load.began()));
        all.addAll(load.sent());
    }

    // The faults come first, because a report may cut the long logs short.
    private void expectNone(List<String> faults) throws IOException {
        assertThat(faults).as("%s%s", faults, cluster.logs()).isEmpty();
    }

    void await(String what, BooleanSupplier condition) throws IOException {
        var until = System.nanoTime() + Patience.USUAL.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > until) {
                throw new AssertionError(what + cluster.logs());
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    /** Lets time pass under load. */
    static void pass(long seconds) {
        var until = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    void say(String what) {
        System.err.println(getClass().getSimpleName() + ": " + what);
    }
}
