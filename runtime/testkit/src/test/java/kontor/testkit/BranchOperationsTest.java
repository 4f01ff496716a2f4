package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static kontor.testkit.FlowStage.withoutCrash;
import static kontor.testkit.Playthrough.join;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Branches where they meet an operator, flow control and forgetting. */
@Tag("slow")
class BranchOperationsTest {
    private static final List<String> NAMES = List.of("a", "b", "c");

    static final class Broker implements Business {
        final Rule asks = on(
                        $.Tally.hit,
                        _ -> tell(all(NAMES, String.class, name -> {
                            tell("ask " + name);
                            tell("bind " + name);
                            return name;
                        })))
                .retry(Retry.never());

        final Rule sleeps = on(
                $.Tally.dozed,
                hit -> tell(all(IntStream.range(0, (int) hit.number()).boxed().toList(), Integer.class, days(1), n -> {
                    undo(() -> tell("undo " + n));
                    sleep(minutes(5));
                    return n;
                })));
    }

    private static Tally.Hit hit(String subject, long number) {
        return new Tally.Hit(subject, "", number);
    }

    private static List<RunRecord> branches(FlowStage stage) {
        return join(stage.store.runs(null, null, 10_000, null)).items().stream()
                .filter(run -> run.row() != null)
                .toList();
    }

    private static String branch(FlowStage stage, int item) {
        return stage.run("m").id() + ".0." + item;
    }

    @Test
    void aRetryContinuesTheBranchThatFailedAndRepeatsNothing() {
        withCrashAtEveryStep(Broker.class, stage -> {
            stage.downFor = "bind b";
            stage.send("m", $.Tally.hit, hit("t", 0));
            var steps = join(stage.store.run(stage.run("m").id())).orElseThrow().steps();
            assertThat(Branches.toRetry(steps))
                    .containsExactly(stage.run(branch(stage, 1)).id());
            stage.operate("m", Operation.RETRY);
            assertThat(stage.states("m")).containsExactly(RunState.FAILED);

            stage.downFor = null;
            stage.operate(branch(stage, 1), Operation.RETRY);
            stage.operate("m", Operation.RETRY);

            assertThat(stage.accepted).hasSize(7).doesNotHaveDuplicates().endsWith("bind b", "[a, b, c]");
        });
    }

    @Test
    void cancellingTheParentCancelsItsBranchesWithoutUndoingThem() {
        withCrashAtEveryStep(Broker.class, stage -> cancelsParent(stage, 3, 3));
        withoutCrash(Broker.class, stage -> cancelsParent(stage, 1_000, 100));
    }

    private static void cancelsParent(FlowStage stage, int items, int begun) {
        stage.send("m", $.Tally.dozed, hit("t", items));
        stage.operate("m", Operation.CANCEL);
        stage.after(hours(1));

        assertThat(stage.states("m")).containsExactly(RunState.CANCELLED);
        assertThat(branches(stage)).hasSize(begun).allMatch(run -> run.state() == RunState.CANCELLED);
        assertThat(stage.accepted).isEmpty();
    }

    @Test
    void aCancelledBranchFailsItsParentOnceTheOthersHaveEnded() {
        withoutCrash(Broker.class, stage -> {
            stage.send("m", $.Tally.dozed, hit("t", 3));
            stage.operate(branch(stage, 2), Operation.CANCEL);
            assertThat(stage.states("m")).containsExactly(RunState.WAITING);
            stage.after(minutes(5));

            assertThat(Objects.requireNonNull(stage.run("m").error()).detail()).contains("item 2", "was cancelled");
        });
    }

    @Test
    void wakingTheParentIsItsTimeout() {
        withoutCrash(Broker.class, stage -> {
            stage.send("m", $.Tally.dozed, hit("t", 2));
            stage.operate("m", Operation.WAKE);
            stage.after(seconds(1));

            assertThat(Objects.requireNonNull(stage.run("m").error()).code()).isEqualTo("KON-2531");
            assertThat(stage.accepted).containsExactlyInAnyOrder("undo 0", "undo 1");
        });
    }

    // --- flow control

    static final class Limited implements Business {
        final Rule works = on($.Tally.hit, hit -> all(NAMES, atOnce(3), _ -> tell(hit.tally())))
                .concurrency(1);

        final Rule throttled =
                on($.Tally.echoed, _ -> all(NAMES, atOnce(3), FlowStage::tell)).throttle(perHour(1));

        final Rule waits = on($.Tally.listened, hit -> {
                    if (hit.number() == 0) {
                        send($.Bell.rung, new Bell("b", 1, true));
                    } else {
                        all(
                                NAMES,
                                atOnce(3),
                                name -> tell(name
                                        + next($.Bell.rung, $.Bell.listener.is(1L))
                                                .id()));
                    }
                })
                .concurrency(1);

        final Rule batch = onBatch($.Guest.seated, seats -> {
                    var tables = all(seats, String.class, seat -> {
                        tell("seat " + seat.table());
                        return seat.table();
                    });
                    sleep(minutes(5));
                    tell(tables);
                })
                .batch(2, minutes(1));
    }

    @Test
    void branchesWorkUnderThePermitOfTheirParent() {
        withoutCrash(Limited.class, stage -> {
            List.of("x", "y", "z").forEach(name -> stage.submit(name, $.Tally.hit, hit(name, 0)));
            stage.after(seconds(1));

            assertThat(String.join("", stage.accepted)).matches("((.)\\2\\2){3}");
        });
    }

    @Test
    void aThrottleCountsTheParentAlone() {
        withoutCrash(Limited.class, stage -> {
            stage.send("m", $.Tally.echoed, hit("t", 0));

            assertThat(stage.accepted).containsExactlyInAnyOrderElementsOf(NAMES);
        });
    }

    @Test
    void aBranchThatWaitsFreesThePermitOfItsParent() {
        withCrashAtEveryStep(Limited.class, stage -> {
            stage.send("m", $.Tally.listened, hit("t", 1));
            stage.send("n", $.Tally.listened, hit("t", 0));

            assertThat(stage.accepted).containsExactlyInAnyOrder("ab", "bb", "cb");
        });
    }

    private static void seatsTwo(FlowStage stage) {
        stage.send("m", $.Guest.seated, new Guest.Seat("ann", "Ann Archer", "t1"));
        stage.send("n", $.Guest.seated, new Guest.Seat("bob", "Bob Baker", "t2"));
    }

    @Test
    void aBatchMayBranchOverItsMessages() {
        withCrashAtEveryStep(Limited.class, stage -> {
            seatsTwo(stage);
            stage.after(minutes(6));

            assertThat(stage.accepted).containsExactlyInAnyOrder("seat t1", "seat t2", "[t1, t2]");
            assertThat(stage.states("m", "n")).containsOnly(RunState.COMPLETED);
        });
    }

    @Test
    void aBatchThatLosesAMessageDoesNotRepeatItsBranchesUnasked() {
        withoutCrash(Limited.class, stage -> {
            seatsTwo(stage);
            stage.forget("bob");
            stage.after(minutes(6));

            assertThat(stage.accepted).containsExactlyInAnyOrder("seat t1", "seat t2");
            assertThat(Objects.requireNonNull(stage.run("m").error()).code()).isEqualTo("KON-5302");
        });
    }
}
