package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.node.access.Caller;
import kontor.node.process.ClusterProcesses.Link;
import kontor.seeds.Chaos;
import kontor.seeds.Repeats;
import kontor.seeds.TakesMinutes;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes and a Cassandra as processes, under load; what can fail fails. */
@UsesCluster
@Order(Order.DEFAULT + 1) // The tests that share a Cassandra come last, so that it does not idle beside the others.
class ClusterChaosIT extends ClusterUnderLoad {
    /** Seconds without Cassandra: longer than any time-out. */
    private static final int AWAY = Chaos.size(20, 60);

    private static final int NODES = 3;
    /** How many nodes are killed or restarted in turn. Each is the oldest when its turn comes, so the case repeats. */
    private static final int TURNS = Chaos.size(1, NODES);

    private static final int BACKUPS = Integer.getInteger("kontor.backups", Chaos.size(0, 5));

    @TempDir
    static Path folder;

    private CassandraServer cassandra;

    @BeforeAll
    void start() throws IOException {
        cassandra = CassandraServer.shared();
        startNodes(folder, ClusterStore.cassandra(cassandra.address().getPort(), "chaos"), NODES);
    }

    @AfterAll
    void stop() {
        stopNodes();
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
        assertThat(nodes)
                .map(node -> node.with(keys.getFirst()).get("/auth/me").status())
                .containsOnly(401);
    }

    /** The tests that make many backups come early, because each backup copies the data of all earlier tests. */
    @Test
    @Order(1)
    @EnabledIf("makesBackups")
    void backupsUnderLoadRefuseNobodyAndEachRestoresEveryEffectOnce() throws IOException {
        backupsRestoreEveryEffectOnce("backup", BACKUPS, Map.of("KONTOR_CASSANDRA_KEYSPACE", "restored"));
    }

    static boolean makesBackups() {
        return BACKUPS > 0;
    }

    @Test
    @Order(2)
    @Repeats({
        "PostgresFaults#transfersKeepTheirTotalThroughAKillAndInABackup",
        "ClusterChaosIT#nodesAreKilledInTurn",
        "CassandraStoreContractTest"
    })
    void transfersKeepTheirTotalThroughAKillAndInABackup() throws IOException {
        transfersKeepTheirTotal();
    }

    @Test
    @Order(3)
    void nodesAreKilledInTurn() throws IOException {
        underLoad("kill", () -> {
            for (int i = 0; i < TURNS; i++) {
                kill(i);
            }
        });
    }

    @Test
    @Order(4)
    @TakesMinutes
    void aNodeStandsStillForLongerThanTheTakeover() throws IOException {
        underLoad("still", () -> freeze(0));
    }

    @Test
    @Order(5)
    @Repeats({
        "PostgresFaults#aNodeIsFrozenBetweenACommitAndItsAcknowledgementAndComesBack",
        "ShardLogTest#aFencedOwnersLateEntryHasASequenceThatItDoesNotOwn",
        "CassandraStoreContractTest"
    })
    void aNodeStandsStillBetweenAWriteAndItsAcknowledgement() throws IOException {
        underLoad("between", () -> freezeBeforeAcknowledgement(1));
    }

    @Test
    @Order(6)
    @TakesMinutes
    void nodesStandStillForMoments() throws IOException {
        underLoad("moments", this::freezeForMoments);
    }

    @Test
    @Order(7)
    void aNodeIsCutOffFromTheOthersButNotFromTheStore() throws IOException {
        underLoad("cut", () -> {
            cluster.cutOff(2);
            takeover("node 2 was cut off");
            await("the smaller side leaves", () -> !cluster.node(2).isAlive());
            assertThat(cluster.node(0).isAlive() && cluster.node(1).isAlive())
                    .as("the larger side stays")
                    .isTrue();
            cluster.heal();
            cluster.node(2).restart();
        });
    }

    @Test
    @Order(8)
    void theStoreIsGoneForAWhile() throws IOException {
        underLoad("store", () -> outage(cassandra::kill, AWAY, cassandra::start));
    }

    @Test
    @Order(9)
    @TakesMinutes
    void theStoreStandsStill() throws IOException {
        underLoad("frozen", () -> outage(cassandra::freeze, 15, cassandra::thaw));
    }

    @Test
    @Order(10)
    @Repeats({
        "ClusterChaosIT#nodesAreKilledInTurn",
        "RollingUpgradeIT#aNewNodeReplacesOneOfTheLastReleaseAndEachCoordinatesTheOther",
        "ClusterTest#callersThatWaitForTheirRunsAreAnsweredWhileANodeJoinsAndLeavesUnderLoad"
    })
    void nodesAreRestartedInTurn() throws IOException {
        underLoad("rolling", () -> {
            for (int i = 0; i < TURNS; i++) {
                restart(i);
            }
        });
    }

    @Test
    @Order(11)
    @EnabledIf("makesBackups")
    void aBackupAfterTheseFaultsRestoresEveryEffectOnce() throws IOException {
        backupsRestoreEveryEffectOnce("late", 1, Map.of());
    }

    @Test
    @Order(12)
    void aNodeLosesOnlyTheStore() throws IOException {
        nodeLosesTheStore(Link.SILENT);
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT", "SLOW"})
    @Order(13)
    @TakesMinutes
    void aNodesLinkToTheStoreFailsInOtherWays(Link link) throws IOException {
        nodeLosesTheStore(link);
    }

    @Test
    @Order(14)
    void allOfItIsStillThereOnceAtTheEnd() throws IOException {
        allIsStillThereOnce();
    }
}
