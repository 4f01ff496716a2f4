package kontor.node.whatif;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a real node, a cancellation compensates when it is asked to, and a stopped branch finishes its step and undoes it. */
@Tag("slow")
class CancelWithUndoTest {
    private static final Sources BANK =
            Sources.of("tills", "Bank").type("tills.Till", """
                    @Noun public record Till(String id, long cents) { @Verb({"sent", "raced", "doubted", "split", "booked"}) public record Move(@Subject String id) {} }""").type("tills.Bank", """
                    public final class Bank implements Business {
                        static final java.util.concurrent.CountDownLatch BOTH = new java.util.concurrent.CountDownLatch(2);
                        static void add(String id, long cents) { db.upsert($.Till, id, $.Till.cents.plus(cents)); }
                        final Rule transfer = on($.Till.sent, move -> {
                            add(move.id(), -40);
                            undo(() -> add(move.id(), 40));
                            sleep(days(1));
                        });
                        final Rule race = on($.Till.raced, move -> first(List.of(0, 1500), Integer.class, millis -> {
                            step("book", key -> { BOTH.countDown(); BOTH.await(); Thread.sleep(millis); });
                            undo(() -> add(move.id(), 1));
                            return millis;
                        }));
                        final Rule split = on($.Till.split, move -> all(List.of(1, 2), atOnce(2), cents -> {
                            add(move.id(), cents);
                            undo(() -> add(move.id(), -cents));
                            sleep(days(1));
                        }));
                        final Rule book = on($.Till.booked, move -> {
                            undo(() -> add(move.id(), 10));
                            step("book", key -> {
                                System.setProperty("tills." + move.id(), "booking");
                                try { Thread.sleep(hours(1)); } catch (InterruptedException e) { if (move.id().equals("lost")) throw e; }
                            });
                            undo(() -> add(move.id(), 1));
                            sleep(days(1));
                        });
                        final Rule doubt = on($.Till.doubted, move -> user.decide(Question.approval("pay", "Pay?").to("desk@example.com")));
                    }""");

    private static QuietNode stage;
    private static Operator node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, InterruptedException {
        stage = new QuietNode(folder, BANK);
        node = stage.operator();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static String started(String verb, String till, String state) {
        var run = node.send(verb, "{'id':'" + till + "'}");
        node.awaitState(run, state);
        return run;
    }

    private static long cents(String till) {
        return node.get("/db/Till/" + till).at("/state/cents").asLong();
    }

    @Test
    void aPlainCancellationSaysWhatItLeavesAndOneWithUndoLeavesNothing() {
        var plain = started("Till.sent", "plain", "sleeping");
        var undone = started("Till.sent", "undone", "sleeping");

        var printed = kontor("cancel", plain, "--url", node.url());
        assertThat(kontor("cancel", undone, "--undo", "--url", node.url()).exit())
                .isZero();

        assertThat(printed.out() + printed.err()).contains("Till/plain");
        assertThat(node.awaitState(plain, "cancelled").at("/inEffect/undos").asInt())
                .isOne();
        assertThat(node.awaitState(undone, "cancelled").has("inEffect")).isFalse();
        assertThat(List.of(cents("plain"), cents("undone"))).containsExactly(-40L, 0L);
    }

    private static void cancelAndThenUndo(String run) {
        assertThat(kontor("cancel", run, "--url", node.url()).exit()).isZero();
        node.awaitState(run, "cancelled");
        assertThat(kontor("cancel", run, "--undo", "--url", node.url()).exit()).isZero();
    }

    @Test
    void anUndoAfterAPlainCancellationReachesTheBranches() {
        var run = started("Till.split", "split", "waiting");
        await(
                () -> node.get("/runs/" + run).at("/branches/open").findValuesAsText("state"),
                List.of("sleeping", "sleeping")::equals);

        cancelAndThenUndo(run);

        await(() -> cents("split"), left -> left == 0);
    }

    @ParameterizedTest
    @CsvSource({"late, 11, ''", "lost, 10, book"})
    void aStepThatAPlainCancellationInterruptsIsUndoneLaterIfItHasAnsweredAndListedIfNot(
            String till, long cents, String listed) {
        var run = node.send("Till.booked", "{'id':'" + till + "'}");
        await(() -> System.getProperty("tills." + till, ""), "booking"::equals);

        cancelAndThenUndo(run);

        var undone = await(
                () -> node.get("/runs/" + run),
                view -> view.path("error").toString().contains("KON-5111")
                        && view.path("endedAt").isTextual());
        assertThat(cents(till)).isEqualTo(cents);
        assertThat(undone.at("/inEffect/steps/0/target").asText()).isEqualTo(listed);
    }

    @Test
    void theLoserOfARaceFinishesItsStepAndUndoesIt() {
        started("Till.raced", "raced", "completed");
        stage.settle();

        assertThat(cents("raced")).isOne();
    }

    @Test
    void aTaskThatAnEditClosesEndsTheWaitOfItsRun() {
        var run = started("Till.doubted", "doubted", "waiting");
        stage.settle();

        node.write("PATCH", "/db/Task/" + node.get("/db/Task").at("/items/0/id").asText(), "{'state':'expired'}");

        assertThat(node.awaitState(run, "completed").get("error").isNull()).isTrue();
    }
}
