package kontor.node.operations;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.operations.Action.BACK_UP;
import static kontor.node.operations.Action.EMPTY_DESTINATION;
import static kontor.node.operations.Action.ENTER;
import static kontor.node.operations.Action.PROMOTE;
import static kontor.node.operations.Action.RESTART;
import static kontor.node.operations.Action.USE_COPY;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sequences of operator actions on real stores lose nothing. A failure names its seed and its actions; {@code -Dkontor.seed=42} plays
 * just that sequence, and {@code -Dkontor.seeds=50} plays more.
 */
@Tag("slow")
final class OperatorSequencesTest {
    private static final int SEEDS = 2;
    private static final int LONG_SEEDS = 40;
    private static final int LENGTH = 7;

    @AutoClose
    private static PostgresServer server;

    @TempDir
    Path folder;

    // Exploration executes this class many times in one JVM, and each execution closes the server.
    @BeforeAll
    static void startServer() {
        server = PostgresServer.create();
    }

    static LongStream seeds() {
        int usual = Chaos.size(SEEDS, LONG_SEEDS);
        return Seeds.first(usual, 1492927078).stream();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Simulator
    void productionKeepsWhatItHasAcknowledged(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        var drawn = random.ints(LENGTH, 0, Action.values().length)
                .mapToObj(number -> Action.values()[number])
                .toList();
        play(seed, seed % 2 == 0, drawn);
    }

    @Test
    void aCopyThatErasesEveryoneCostsProductionNobody() throws Exception {
        play(0, true, List.of(USE_COPY, RESTART, BACK_UP));
    }

    @Test
    void aDestinationThatWasEmptiedRestoresOnceItIsReportedAsHealthy() throws Exception {
        play(0, false, List.of(EMPTY_DESTINATION));
    }

    @Test
    void aPersonWhoIsEnteredAgainAfterAFailoverStaysReadable() throws Exception {
        play(0, true, List.of(PROMOTE));
    }

    @Test
    void aPauseAndAPurgeOutlastARestoreAndAMove() throws Exception {
        play(
                0,
                false,
                List.of(
                        Action.PAUSE_OR_RESUME,
                        Action.PURGE,
                        Action.RESTORE,
                        Action.JOB,
                        Action.MOVE,
                        Action.RESTORE,
                        Action.PAUSE_OR_RESUME));
    }

    /** The restart at the end shows what only the node's memory still had. */
    private void play(long seed, boolean startsOnPostgres, List<Action> drawn) throws Exception {
        var actions = Stream.of(List.of(ENTER, ENTER), drawn, List.of(RESTART))
                .flatMap(List::stream)
                .toList();
        try (var company = new Company(folder, server, startsOnPostgres, new SplittableRandom(seed))) {
            for (int i = 0; i < actions.size(); i++) {
                try {
                    company.suffer(actions.get(i));
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(
                            "seed %d, which starts on %s, fails after %s: %s"
                                    .formatted(
                                            seed,
                                            startsOnPostgres ? "PostgreSQL" : "the embedded store",
                                            actions.subList(0, i + 1),
                                            e),
                            e);
                }
            }
        }
    }
}
