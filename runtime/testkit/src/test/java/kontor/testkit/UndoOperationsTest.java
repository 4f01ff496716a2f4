package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static kontor.testkit.FlowStage.withoutCrash;
import static kontor.testkit.Playthrough.join;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A compensation is part of its run, and every step that had its effect gets its {@code undo}. */
@Tag("slow")
class UndoOperationsTest {
    static final class Bank implements Business {
        /** Takes the only seat, and gives it back if the number is 0. */
        static void book(Tally.Hit hit) {
            long taken = db.upsert($.Tally, hit.other(), $.Tally.kept.plus(1)).kept();
            undo(() -> db.upsert($.Tally, hit.other(), $.Tally.kept.minus(1)));
            if (hit.number() == 0 || taken > 1) {
                throw refuse("no seat");
            }
        }

        final Rule inTurn = on($.Tally.hit, Bank::book);
        final Rule limited = on($.Tally.echoed, Bank::book).parallel().concurrency(1);
        final Rule throttled = on($.Tally.toggled, Bank::book).throttle(perHour(1));

        final Rule saga = on($.Tally.regretted, hit -> {
                    db.upsert($.Tally, "elsewhere", $.Tally.kept.plus(1));
                    undo(() -> db.upsert($.Tally, "elsewhere", $.Tally.kept.minus(1)));
                    tell("+call");
                    undo(() -> tell("-call"));
                    send($.Tally.take, new Tally.Take("desk", 1));
                    db.find($.Tally, "desk");
                    undo(() -> send($.Tally.take, new Tally.Take("desk", -1)));
                    db.upsert($.Tally, hit.tally(), $.Tally.kept.plus(1));
                    undo(() -> db.upsert($.Tally, hit.tally(), $.Tally.kept.minus(1)));
                    sleep(days(1));
                })
                .concurrency(1)
                .throttle(perHour(1));

        final Rule take = on($.Tally.take, wanted -> {
            sleep(minutes(1));
            return new Tally.Taken(db.upsert($.Tally, "desk", $.Tally.kept.plus(wanted.number()))
                    .kept());
        });

        final Rule race = on(
                $.Tally.raced,
                _ -> tell("won "
                        + first(List.of("a", "b", "c"), String.class, name -> {
                            tell("+" + name);
                            undo(() -> tell("-" + name));
                            return name;
                        })));

        final Rule gather = on(
                $.Tally.gathered,
                _ -> all(List.of("a", "b"), atOnce(2), name -> {
                    tell("+" + name);
                    undo(() -> tell("-" + name));
                    sleep(name.equals("a") ? seconds(1) : days(1));
                }));

        final Rule stuck = on($.Tally.attempted, _ -> {
                    tell("+debit");
                    undo(() -> tell("-debit"));
                    tell("credit");
                })
                .retry(new Retry(9, days(1), days(1)));
    }

    private static long kept(FlowStage stage, String tally) {
        return join(stage.store.entity("Tally", tally))
                .map(entity -> entity.state().get("kept").asLong())
                .orElse(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextRunWaitsForTheCompensationAtItsTurnOrItsLimit(boolean isLimited) {
        var verb = isLimited ? $.Tally.echoed : $.Tally.hit;
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.submit("refused", verb, new Tally.Hit("t", "seat", 0));
            stage.submit("valid", verb, new Tally.Hit("t", "seat", 1));
            stage.after(seconds(1));

            assertThat(stage.states("refused", "valid")).containsExactly(RunState.REFUSED, RunState.COMPLETED);
            assertThat(kept(stage, "seat")).isOne();
        });
    }

    @Test
    void aCompensationPassesNoThrottle() {
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.send("m", $.Tally.toggled, new Tally.Hit("t", "seat", 0));
            stage.after(seconds(1));

            assertThat(stage.states("m")).containsExactly(RunState.REFUSED);
            assertThat(kept(stage, "seat")).isZero();
        });
    }

    @Test
    void aRehearsalCompensatesWithoutTimePassing() {
        rehearse(Bank.class)
                .when($.Tally.hit, new Tally.Hit("t", "seat", 0))
                .thenFails("KON-2500")
                .then(world -> assertThat(world.entity($.Tally, "seat").kept()).isZero());
    }

    @SeededTest(49)
    void aRunThatIsCancelledWithUndoAtAnyMomentLeavesNothingEvenIfTheNodeDies(long seed) {
        var random = new SplittableRandom(seed);
        var callsSeen = new HashSet<Integer>();
        for (int round = 0; round < 240; round++) {
            int before = round % 60;
            int later = round < 60 ? -1 : random.nextInt(12);
            boolean isAnswered = round >= 180;
            withoutCrash(Bank.class, stage -> {
                stage.submit("m", $.Tally.regretted, new Tally.Hit("t", "", 0));
                if (isAnswered) {
                    stage.after(seconds(59));
                    stage.beginAfter(seconds(1));
                }
                stage.work(before);
                if (join(stage.store.message("m")).isPresent()) {
                    cancelAndCrash(stage, later);
                    assertThat(List.of(kept(stage, "elsewhere"), kept(stage, "desk"), kept(stage, "t")))
                            .as("cancelled after %d tasks, crashed after %d more", before, later)
                            .containsOnly(0L);
                    assertThat(stage.accepted).isIn(List.of(), List.of("+call", "-call"));
                    callsSeen.add(stage.accepted.size());
                }
            });
        }
        if (Seeds.areFixed()) {
            assertThat(callsSeen).containsExactlyInAnyOrder(0, 2);
        }
    }

    private static void cancelAndCrash(FlowStage stage, int tasks) {
        stage.begin("m", Operation.UNDO);
        if (tasks >= 0) {
            stage.work(tasks);
            stage.crash();
        }
        stage.after(seconds(0));
        if (stage.run("m").operations().isEmpty()) {
            stage.operate("m", Operation.UNDO);
        }
        stage.after(minutes(10));
        assertThat(stage.states("m")).containsExactly(RunState.CANCELLED);
    }

    @Test
    void aPlainCancelLeavesTheEffectsUntilItIsFollowedByAnUndo() {
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.downFor = "credit";
            stage.send("m", $.Tally.attempted, new Tally.Hit("t", "", 0));
            stage.operate("m", Operation.CANCEL);
            assertThat(stage.accepted).containsExactly("+debit");

            stage.operate("m", Operation.UNDO);

            assertThat(stage.accepted).containsExactly("+debit", "-debit");
            assertThat(stage.states("m")).containsExactly(RunState.CANCELLED);
            assertThat(stage.run("m").operations())
                    .map(OperationRecord::asked)
                    .containsExactly(Operation.CANCEL, Operation.UNDO);
        });
    }

    @Test
    void everyBranchButTheWinnerIsUndoneEvenIfItHasCompleted() {
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.send("m", $.Tally.raced, new Tally.Hit("t", "", 0));
            stage.after(minutes(1));

            var held = stage.accepted.stream()
                    .filter(call -> call.startsWith("+") && !stage.accepted.contains("-" + call.substring(1)))
                    .toList();
            assertThat(held).hasSize(1);
            assertThat(stage.accepted).contains("won " + held.getFirst().substring(1));
        });
    }

    @Test
    void cancellingAParentWithUndoReachesItsCompletedAndItsOpenBranches() {
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.send("m", $.Tally.gathered, new Tally.Hit("t", "", 0));
            stage.after(minutes(1));

            stage.operate("m", Operation.UNDO);
            stage.after(minutes(1));

            assertThat(stage.accepted).containsExactlyInAnyOrder("+a", "+b", "-a", "-b");
        });
    }
}
