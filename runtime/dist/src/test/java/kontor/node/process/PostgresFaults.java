package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.node.history.Guests;
import kontor.node.process.ClusterProcesses.Link;
import kontor.seeds.Chaos;
import kontor.seeds.Repeats;
import kontor.seeds.TakesMinutes;
import kontor.testkit.postgres.PostgresServer;
import kontor.testkit.postgres.ScramSecret;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two nodes without seeds, and a PostgreSQL with a synchronous standby, as processes under load; what can fail fails. The nodes' role is
 * no superuser, and the persons' keys are in the same database. A subclass says how the nodes reach it.
 */
abstract class PostgresFaults extends ClusterUnderLoad {
    static final String ROLE = "kontor";
    static final String PASSWORD = "correct-horse";

    private static final int NODES = 2;
    /** Seconds without PostgreSQL. When long, more than any time-out. */
    private static final int AWAY = Chaos.size(3, 60);
    /** The server's confirmation of a transaction that has inserted rows. */
    private static final Pattern COMMITTED = Pattern.compile("(?s)INSERT 0 [1-9].*COMMIT");

    PostgresServer primary;
    PostgresServer standby;
    private Guests guests;

    /** Returns the ports that the nodes' URL names. */
    abstract List<Integer> ports() throws IOException;

    /** Called when the standby has become the {@link #primary}. */
    void promoted() throws IOException {}

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        primary = PostgresServer.create();
        primary.execute("postgres", "CREATE ROLE " + ROLE + " LOGIN PASSWORD '" + ScramSecret.of(PASSWORD) + "'");
        primary.execute("postgres", "CREATE DATABASE shop OWNER " + ROLE);
        standby = primary.standby();
        var store = ClusterStore.postgres(ports(), "shop", ROLE + ":" + PASSWORD);
        startNodes(folder, store, NODES, Guests.SOURCES.jar(folder));
        guests = new Guests(clients);
    }

    @AfterAll
    void stop() throws IOException {
        stopNodes();
        standby.close();
        primary.close();
    }

    @BeforeEach
    void guestsArrive() {
        guests.start();
    }

    @AfterEach
    void noGuestHasLostTheirKey() {
        assertThat(guests.stopAndCheck()).isEmpty();
    }

    @Test
    @Order(0)
    @Repeats({
        "PostgresFaults#transfersKeepTheirTotalThroughAKillAndInABackup",
        "ClusterBackupTest#everythingThatIsWrittenDuringTheCopyIsInTheArchive"
    })
    void backupsUnderLoadRefuseNobodyAndEachRestoresEveryEffectOnce() throws Exception {
        primary.execute("postgres", "CREATE DATABASE restored OWNER " + ROLE);
        var url = "postgres://%s:%s@127.0.0.1:%d/restored".formatted(ROLE, PASSWORD, primary.port());
        backupsRestoreEveryEffectOnce(
                "backup", Integer.getInteger("kontor.backups", 5), Map.of("KONTOR_POSTGRES_URL", url));
    }

    /** The tests that make backups come first, because each backup copies the data of all earlier tests. */
    @Test
    @Order(1)
    void transfersKeepTheirTotalThroughAKillAndInABackup() throws IOException {
        transfersKeepTheirTotal();
    }

    @Test
    @Order(2)
    @Repeats({
        "ClusterChaosIT#nodesAreKilledInTurn",
        "PostgresFaults#transfersKeepTheirTotalThroughAKillAndInABackup",
        "TwoNodesIT#nodesWithOnlyTheUrlAreOneClusterAndEitherSurvivesTheOther"
    })
    void eachNodeIsKilledAndTheOtherServesAlone() throws IOException {
        underLoad("kill", () -> {
            for (int i = 0; i < Chaos.size(1, NODES); i++) {
                kill(i);
            }
        });
    }

    @Test
    @Order(3)
    @TakesMinutes
    void bothNodesAreKilledAtOnce() throws IOException {
        underLoad("both", () -> {
            cluster.node(0).kill();
            cluster.node(1).kill();
            cluster.makeWhole();
            takeover("both nodes were back");
        });
    }

    @Test
    @Order(4)
    void aNodeIsFrozenBetweenACommitAndItsAcknowledgementAndComesBack() throws IOException {
        underLoad("frozen", () -> freezeBeforeAcknowledgement(1));
    }

    @Test
    @Order(5)
    void connectionsAreCutBeforeTheyConfirmACommit() throws IOException {
        underLoad("cut", () -> {
            for (int i = 0; i < Chaos.size(10, 50); i++) {
                cluster.cutNextAnswerOfStore(COMMITTED);
                await("a commit", () -> !cluster.isCutPending());
            }
            takeover("the last connection was cut");
        });
    }

    /** Without its standby the server completes no commit, so it has the cut ones pending while the nodes look for their outcome. */
    @Test
    @Order(6)
    @TakesMinutes
    void connectionsAreCutWhileTheirCommitsAreUnderWay() throws IOException {
        underLoad("pending", () -> outage(this::cutPendingCommits, CALM, standby::start));
    }

    private void cutPendingCommits() throws IOException {
        standby.killNine();
        pass(CALM);
        cluster.severStore();
    }

    @Test
    @Order(7)
    @TakesMinutes
    void theServerIsKilled() throws IOException {
        underLoad("server", () -> outage(primary::killNine, AWAY, primary::start));
    }

    @Test
    @Order(8)
    void theSynchronousStandbyIsPromoted() throws Exception {
        underLoad("promoted", () -> outage(primary::killNine, 0, this::promote));
        standby.follow(primary);
    }

    /** After its restart the server shows commits that the standby has never got. No node may take them for durable. */
    @Test
    @Order(9)
    @TakesMinutes
    void aStandbyIsPromotedThatLacksTheCommitsWhichWaitedForIt() throws Exception {
        underLoad("behind", () -> {
            cutPendingCommits();
            primary.killNine();
            primary.start();
            pass(CALM);
            primary.killNine();
            outage(standby::start, 0, this::promote);
        });
        standby.follow(primary);
    }

    private void promote() throws IOException {
        var former = primary;
        primary = standby;
        standby = former;
        try {
            primary.promote();
        } catch (SQLException e) {
            throw new IOException(e);
        }
        promoted();
    }

    @Test
    @Order(10)
    void aNodeLosesOnlyTheStore() throws IOException {
        nodeLosesTheStore(Link.CUT);
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "SLOW"})
    @Order(11)
    @TakesMinutes
    void aNodesLinkToTheStoreFailsInOtherWays(Link link) throws IOException {
        nodeLosesTheStore(link);
    }

    @Test
    @Order(12)
    void allOfItIsStillThereOnceAtTheEnd() throws IOException {
        allIsStillThereOnce();
    }
}
