package kontor.testkit;

import static kontor.kernel.port.Futures.await;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static kontor.testkit.FlowStage.withoutCrash;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Objects;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email;
import kontor.sdk.words.Verb;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The retry of a compensated run repeats what was reversed, keeps what was not, and asks where it cannot tell. */
@Tag("slow")
class SagaRetryTest {
    private static void reserve() {
        db.upsert($.Tally, "t", $.Tally.taken.plus(1));
        undo(() -> db.update($.Tally, "t", $.Tally.taken.minus(1)));
    }

    static final class Shop implements Business {
        final Rule earns = on($.Tally.hit, hit -> {
                    db.upsert($.Tally, "t", $.Tally.late.plus(10));
                    tell("audit");
                    step("crm", Long.class, key -> hit.number());
                    var bell = db.create($.Bell, new Bell(null, 1, true));
                    send($.Email.send, Email.Mail.text("ada@example.com", "Thanks", "Your bell is " + bell.id()));
                    reserve();
                    tell("pack");
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule books = on($.Tally.dozed, _ -> {
                    db.upsert($.Tally, "t", $.Tally.late.plus(10));
                    tell("flight");
                    step("insure", Integer.class, key -> 1);
                    tell("hotel");
                    undo(() -> tell("cancel"));
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule readsFirst = on($.Tally.echoed, _ -> {
                    long late = db.upsert($.Tally, "t", $.Tally.taken.plus(1)).late();
                    undo(() -> db.update($.Tally, "t", $.Tally.taken.minus(1)));
                    db.update($.Tally, "t", $.Tally.late.to(late + 10));
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule addsTwice = on($.Tally.listened, _ -> {
                    reserve();
                    db.update($.Tally, "t", $.Tally.taken.plus(5));
                    tell("ship");
                })
                .retry(Retry.never());
    }

    static final class Loops implements Business {
        final Rule registersFirst = on($.Tally.hit, _ -> {
                    var items = List.of("a", "b");
                    undo(() -> items.forEach(item -> tell("release " + item)));
                    items.forEach(item -> tell("reserve " + item));
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule inTransaction = on($.Tally.dozed, _ -> {
                    db.atomically(tx -> {
                        tx.upsert($.Tally, "t", $.Tally.late.plus(10));
                        tx.upsert($.Tally, "u", $.Tally.taken.plus(1));
                    });
                    undo(() -> db.update($.Tally, "u", $.Tally.taken.minus(1)));
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule charges = on($.Tally.echoed, _ -> {
                    db.upsert($.Tally, "t", $.Tally.slept.to(1L));
                    undo(() -> db.update($.Tally, "t", $.Tally.slept.to(2L)));
                    tell("charge");
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule holds = on($.Tally.listened, _ -> {
                    reserve();
                    tell("hold");
                    undo(() -> tell("release"));
                    db.update($.Tally, "t", $.Tally.late.plus(10));
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule refunds = on($.Tally.slept.becomes(2L), _ -> tell("refund"));
    }

    static final class Awkward implements Business {
        final Rule blocks = on($.Tally.hit, hit -> {
                    if (hit.number() == 0) {
                        db.upsert($.Tally, "t", $.Tally.late.plus(10));
                        undo(() -> db.update($.Tally, "t", $.Tally.slept.to(1L)));
                    } else if (hit.number() == 1) {
                        tell("charge");
                        undo(() -> mail("Refund by hand"));
                    } else if (hit.number() == 2) {
                        mail("Order");
                        db.upsert($.Tally, "t", $.Tally.slept.to(1L));
                        undo(() -> {
                            mail("Cancel the order");
                            db.update($.Tally, "t", $.Tally.slept.to(2L));
                        });
                    } else if (hit.number() == 5) {
                        db.upsert($.Tally, "t", $.Tally.late.minus(100));
                        undo(() -> db.update($.Tally, "t", $.Tally.late.plus(80)));
                    } else if (hit.number() == 3) {
                        send($.Tally.listened, hit);
                        undo(() -> tell("refund"));
                    } else {
                        tell("audit");
                        undo(() -> db.upsert($.Tally, "u", $.Tally.slept.to(1L)));
                        tell("book");
                        undo(() -> tell("cancel"));
                    }
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule opens = on($.Tally.dozed, _ -> {
                    if (db.find($.Bell, "b").isEmpty()) {
                        db.create($.Bell, new Bell("b", 10, true));
                    } else {
                        db.update($.Bell, "b", $.Bell.listener.plus(10));
                    }
                    reserve();
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule drawsId = on($.Tally.echoed, _ -> {
                    db.create($.Bell, new Bell(newId(), 10, true));
                    reserve();
                    tell("ship");
                })
                .retry(Retry.never());

        final Rule registersOnce = on($.Tally.claimed, _ -> {
                    if (db.find($.Bell, "b").isEmpty()) {
                        tell("register");
                        db.create($.Bell, new Bell("b", 10, true));
                    }
                    reserve();
                    tell("ship");
                })
                .retry(Retry.never());

        private static void mail(String subject) {
            send($.Email.send, Email.Mail.text("ada@example.com", subject, "."));
        }
    }

    enum Form {
        REMOVES_AN_EARLIER_ELEMENT,
        APPENDS_AFTER_ANOTHER_WRITE,
        APPENDS_BEFORE_THE_LAST_ELEMENT,
        SETS_BACK_TO_A_VALUE_WITH_AN_EARLIER_ADDITION,
        PUTS_BACK_AN_ENTITY_WITH_AN_EARLIER_ADDITION
    }

    /** In each form, one write to a field stands, and the compensation writes to that field for the sake of another. */
    static final class SameField implements Business {
        final Rule writes = on($.Tally.hit, hit -> {
                    switch (Form.valueOf(hit.other())) {
                        case REMOVES_AN_EARLIER_ELEMENT -> {
                            append(1);
                            append(2);
                            undo(() -> db.update($.Tally, "t", $.Tally.seen.remove(1L)));
                        }
                        case APPENDS_AFTER_ANOTHER_WRITE -> {
                            append(2);
                            reserve();
                            undo(() -> append(-1));
                        }
                        case APPENDS_BEFORE_THE_LAST_ELEMENT -> {
                            reserve();
                            undo(() -> append(-1));
                            append(2);
                        }
                        case SETS_BACK_TO_A_VALUE_WITH_AN_EARLIER_ADDITION -> {
                            long before = db.upsert($.Tally, "t", $.Tally.late.plus(3))
                                    .late();
                            db.update($.Tally, "t", $.Tally.late.plus(5));
                            undo(() -> db.update($.Tally, "t", $.Tally.late.to(before)));
                        }
                        case PUTS_BACK_AN_ENTITY_WITH_AN_EARLIER_ADDITION -> {
                            var before = db.upsert($.Tally, "t", $.Tally.late.plus(3));
                            db.update($.Tally, "t", $.Tally.late.plus(5), $.Tally.taken.plus(1));
                            undo(() -> db.upsert($.Tally, before));
                        }
                    }
                    tell("ship");
                })
                .retry(Retry.never());

        private static void append(long number) {
            db.upsert($.Tally, "t", $.Tally.seen.append(number));
        }
    }

    static final class Batched implements Business {
        final Rule earns = onBatch($.Tally.hit, hits -> {
                    hits.forEach(hit -> db.upsert($.Tally, hit.other(), $.Tally.late.plus(10)));
                    reserve();
                    tell("ship");
                })
                .batch(3, seconds(5))
                .retry(Retry.never());

        final Rule announces = onBatch($.Tally.echoed, hits -> {
                    tell("first " + hits.getFirst().other());
                    hits.forEach(hit -> tell("book " + hit.other()));
                    sleep(minutes(1));
                })
                .batch(3, seconds(5));

        final Rule notifies = onBatch($.Tally.listened, hits -> {
                    hits.forEach(hit -> tell("notify " + hit.other()));
                    reserve();
                    tell("ship " + hits.stream().map(Tally.Hit::other).toList());
                })
                .batch(3, seconds(5))
                .retry(Retry.never());

        final Rule earnsAtOnce = onBatch($.Tally.claimed, hits -> {
                    db.atomically(tx -> hits.forEach(hit -> tx.upsert($.Tally, hit.other(), $.Tally.late.plus(10))));
                    reserve();
                    tell("ship");
                })
                .batch(3, seconds(5))
                .retry(Retry.never());

        final Rule earnsLater = onBatch($.Tally.dozed, hits -> {
                    reserve();
                    if (hits.size() < 3) {
                        tell("warn");
                    }
                    hits.forEach(hit -> db.upsert($.Tally, hit.other(), $.Tally.late.plus(10)));
                    sleep(minutes(1));
                    tell("ship");
                })
                .batch(3, seconds(5))
                .retry(Retry.never());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REMOVES_AN_EARLIER_ELEMENT                    | 1 | [2,1]  | 0 | 0
            APPENDS_AFTER_ANOTHER_WRITE                   | 0 | [2,-1] | 0 | 1
            APPENDS_BEFORE_THE_LAST_ELEMENT               | 3 | [2,-1] | 0 | 1
            SETS_BACK_TO_A_VALUE_WITH_AN_EARLIER_ADDITION | 0 | []     | 8 | 0
            PUTS_BACK_AN_ENTITY_WITH_AN_EARLIER_ADDITION  | 0 | []     | 8 | 1
            """)
    void aWriteIsInDoubtIfTheUndoMayHaveWrittenItsFieldForAnother(
            Form form, int inDoubt, String seen, long late, long taken) {
        withoutCrash(SameField.class, stage -> {
            stage.downFor = "ship";
            stage.send("m", $.Tally.hit, new Tally.Hit("t", form.name(), 0));
            stage.downFor = null;

            assertItAsks(stage, "step " + inDoubt + " (upsert Tally)");
            stage.retry("m", Effects.KEEP);

            assertThat(stage.states("m")).containsExactly(RunState.COMPLETED);
            assertThat(state(stage, "t").path("seen")).hasToString(seen);
            assertThat(List.of(field(stage, "late"), field(stage, "taken"))).containsExactly(late, taken);
        });
    }

    private static void sendBatch(FlowStage stage, Verb<Tally.Hit> verb) {
        stage.submit("a", verb, new Tally.Hit("t", "a", 0));
        stage.submit("b", verb, new Tally.Hit("t", "b", 0));
        stage.send("c", verb, new Tally.Hit("t", "c", 0));
    }

    private static void failBatchAndCancelItsFirstRun(FlowStage stage) {
        stage.downFor = "ship";
        sendBatch(stage, $.Tally.hit);
        stage.operate("a", Operation.CANCEL);
    }

    private static void assertBatchHasEarnedOnce(FlowStage stage) {
        assertThat(stage.states("c")).containsExactly(RunState.COMPLETED);
        assertThat(List.of("a", "b", "c"))
                .map(id -> state(stage, id).path("late").asLong())
                .containsOnly(10L);
        assertThat(field(stage, "taken")).isOne();
    }

    @Test
    void theRunThatTakesOverACompensatedBatchKeepsWhatWasNotReversed() {
        withCrashAtEveryStep(Batched.class, stage -> {
            failBatchAndCancelItsFirstRun(stage);
            stage.downFor = null;
            stage.operate("b", Operation.RETRY);

            assertBatchHasEarnedOnce(stage);
        });
    }

    @Test
    void soItDoesAfterItsOwnCompensationAndSoDoesTheNextRun() {
        withoutCrash(Batched.class, stage -> {
            failBatchAndCancelItsFirstRun(stage);
            stage.operate("b", Operation.RETRY);
            stage.operate("b", Operation.RETRY);
            stage.operate("b", Operation.CANCEL);
            stage.downFor = null;
            stage.operate("c", Operation.RETRY);

            assertBatchHasEarnedOnce(stage);
        });
    }

    /** The first run earns and is cancelled in its sleep. The second takes over, and is compensated before it comes to the points. */
    private static void compensateSecondRunEarly(FlowStage stage) {
        sendBatch(stage, $.Tally.dozed);
        stage.downFor = "warn";
        stage.operate("a", Operation.CANCEL);
        assertThat(stage.states("b")).containsExactly(RunState.FAILED);
        stage.downFor = null;
    }

    @Test
    void theEffectsOfACancelledRunStayKeptIfItsSuccessorIsCompensatedBeforeThem() {
        withCrashAtEveryStep(Batched.class, stage -> {
            compensateSecondRunEarly(stage);
            stage.operate("b", Operation.RETRY);
            stage.after(minutes(2));

            assertBatchHasEarnedOnce(stage);
        });
    }

    @Test
    void theSuccessorAsksOnceRetentionHasDeletedTheCancelledRun() {
        withoutCrash(Batched.class, stage -> {
            compensateSecondRunEarly(stage);
            stage.after(days(40));
            await(stage.store.prune(Rehearsal.START.plus(days(10))));
            assertThat(await(stage.store.message("a"))).isEmpty();

            stage.operate("b", Operation.RETRY);

            assertThat(Objects.requireNonNull(stage.run("b").error()).code()).isEqualTo("KON-5302");
            assertThat(state(stage, "b").path("late").asLong()).isEqualTo(10);
            stage.operate("b", Operation.RETRY);
            stage.after(minutes(2));
            assertThat(stage.states("b", "c")).containsOnly(RunState.COMPLETED);
        });
    }

    @Test
    void aChoiceThatAMemberHasPassedOnDoesNotHoldWhenItTakesOverAfterAnotherCompensation() {
        withCrashAtEveryStep(Batched.class, stage -> {
            failBatchAndCancelItsFirstRun(stage);
            stage.retry("c", Effects.REPEAT_ALL);
            stage.operate("b", Operation.CANCEL);
            stage.downFor = null;
            stage.operate("c", Operation.RETRY);

            assertThat(stage.states("c")).containsExactly(RunState.COMPLETED);
            assertThat(state(stage, "c").path("late").asLong()).isEqualTo(20);
        });
    }

    @Test
    void aCallForTheNewFirstMessageIsNotTakenForAnotherCallOfThatMessage() {
        withoutCrash(Batched.class, stage -> {
            sendBatch(stage, $.Tally.echoed);
            stage.operate("a", Operation.CANCEL);
            assertThat(Objects.requireNonNull(stage.run("b").error()).code()).isEqualTo("KON-5302");

            stage.operate("b", Operation.RETRY);

            assertThat(stage.accepted).containsExactly("first a", "book a", "book b", "book c", "first b");
        });
    }

    @Test
    void theCallOfAMessageThatHasLeftIsNotTakenForACallThatWasNeverMade() {
        for (var cancelled : List.of("a", "b")) {
            withoutCrash(Batched.class, stage -> {
                stage.downFor = "ship";
                sendBatch(stage, $.Tally.listened);
                stage.operate(cancelled, Operation.CANCEL);
                stage.downFor = null;
                stage.operate("c", Operation.RETRY);

                var rest = cancelled.equals("a") ? "ship [b, c]" : "ship [a, c]";
                assertThat(stage.accepted).containsExactly("notify a", "notify b", "notify c", rest);
            });
        }
    }

    @Test
    void aTransactionForTheWholeListMayBeKeptForTheShorterOne() {
        withoutCrash(Batched.class, stage -> {
            stage.downFor = "ship";
            sendBatch(stage, $.Tally.claimed);
            stage.operate("a", Operation.CANCEL);
            stage.downFor = null;
            stage.operate("c", Operation.RETRY);

            stage.retry("c", Effects.KEEP);

            assertBatchHasEarnedOnce(stage);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "0, upsert Tally",
        "1, call partner.tell",
        "2, send Email.send",
        "3, send Tally.listened",
        "4, call partner.tell",
        "5, upsert Tally"
    })
    void anEffectIsInDoubtIfItsUndoHasDoneSomethingElse(long form, String action) {
        withoutCrash(Awkward.class, stage -> {
            stage.downFor = "ship";
            stage.send("m", $.Tally.hit, new Tally.Hit("t", "", form));

            assertItAsks(stage, "step 0 (" + action + ")");
        });
    }

    @Test
    void aRetryThatWouldUpdateWhatItHasCreatedAsksAlthoughAnotherEffectWasConfirmed() {
        withoutCrash(Awkward.class, stage -> {
            failOnce(stage, $.Tally.dozed);
            stage.retry("m", Effects.REPEAT);
            assertThat(stage.states("m")).containsExactly(RunState.FAILED);

            stage.retry("m", Effects.KEEP);

            assertThat(stage.states("m")).containsExactly(RunState.COMPLETED);
            assertThat(await(stage.store.entity("Bell", "b")).orElseThrow().version())
                    .isOne();
        });
    }

    @Test
    void anEntityIsNotKeptInPlaceOfOneWhoseNewIdTheBodyKnows() {
        withoutCrash(Awkward.class, stage -> {
            failOnce(stage, $.Tally.echoed);
            stage.operate("m", Operation.RETRY);
            stage.retry("m", Effects.KEEP);

            assertThat(Objects.requireNonNull(stage.run("m").error()).detail()).contains("cannot stand for it");
        });
    }

    @Test
    void theCallThatHasFailedIsNotTakenForAnEarlierOneThatTheRetryLeavesOut() {
        withoutCrash(Awkward.class, stage -> {
            failOnce(stage, $.Tally.claimed);
            stage.operate("m", Operation.RETRY);

            assertThat(stage.accepted).containsExactly("register", "ship");
        });
    }

    private static void failOnce(FlowStage stage, Verb<Tally.Hit> verb) {
        stage.downFor = "ship";
        stage.send("m", verb, new Tally.Hit("t", "", 0));
        assertThat(stage.states("m")).containsExactly(RunState.FAILED);
        stage.downFor = null;
    }

    private static long field(FlowStage stage, String name) {
        return state(stage, "t").path(name).asLong();
    }

    private static JsonNode state(FlowStage stage, String tally) {
        return await(stage.store.entity("Tally", tally)).orElseThrow().state();
    }

    private static void assertItAsks(FlowStage stage, String step) {
        stage.operate("m", Operation.RETRY);
        var error = Objects.requireNonNull(stage.run("m").error());
        assertThat(error.code()).isEqualTo("KON-5112");
        assertThat(error.detail()).contains(step, "--effects keep");
    }

    private static void assertEarnedOnce(FlowStage stage) {
        assertThat(stage.states("m")).containsExactly(RunState.COMPLETED);
        assertThat(stage.accepted).containsExactly("audit", "pack", "ship");
        assertThat(List.of(field(stage, "late"), field(stage, "taken"))).containsExactly(10L, 1L);
        var types = await(stage.store.messagesAfter(0, 100)).stream()
                .map(one -> one.message().type());
        assertThat(types).containsOnlyOnce("Email.send", "Bell.created");
    }

    @Test
    void whatNoUndoHasReachedIsNotRepeated() {
        withCrashAtEveryStep(Shop.class, stage -> {
            failOnce(stage, $.Tally.hit);
            stage.operate("m", Operation.RETRY);

            assertEarnedOnce(stage);
        });
    }

    @Test
    void anEffectStaysKeptAfterARetryThatHasFailedBeforeIt() {
        withoutCrash(Loops.class, stage -> {
            failOnce(stage, $.Tally.listened);
            stage.downFor = "hold";
            stage.operate("m", Operation.RETRY);
            stage.downFor = null;
            stage.operate("m", Operation.RETRY);

            assertThat(stage.states("m")).containsExactly(RunState.COMPLETED);
            assertThat(field(stage, "late")).isEqualTo(10);
        });
    }

    @Test
    void soItIsAfterSeveralCompensations() {
        withoutCrash(Shop.class, stage -> {
            failOnce(stage, $.Tally.hit);
            stage.downFor = "ship";
            stage.operate("m", Operation.RETRY);
            stage.operate("m", Operation.RETRY);
            stage.downFor = null;
            stage.operate("m", Operation.RETRY);

            assertEarnedOnce(stage);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEEP       | 10 | flight hotel cancel hotel ship
            REPEAT     | 10 | flight hotel cancel flight hotel ship
            REPEAT_ALL | 20 | flight hotel cancel flight hotel ship
            """)
    void anOperatorDecidesAboutACallThatTheUndoMayHaveReversed(Effects effects, long points, String calls) {
        withoutCrash(Shop.class, stage -> {
            failOnce(stage, $.Tally.dozed);
            if (effects != Effects.REPEAT_ALL) {
                assertItAsks(stage, "step 1 (call partner.tell)");
            }
            stage.retry("m", effects);

            assertThat(String.join(" ", stage.accepted)).isEqualTo(calls);
            assertThat(field(stage, "late")).isEqualTo(points);
        });
    }

    @Test
    void aConfirmationHoldsThroughACrashAndOnlyUntilTheNextCompensation() {
        withCrashAtEveryStep(Shop.class, stage -> {
            failOnce(stage, $.Tally.dozed);
            stage.downFor = "ship";
            stage.retry("m", Effects.KEEP);
            assertThat(stage.accepted).containsExactly("flight", "hotel", "cancel", "hotel", "cancel");

            assertItAsks(stage, "call partner.tell");
        });
    }

    @Test
    void aWriteThatStandsIsNotRepeatedWithTheValueThatItHasLeft() {
        withoutCrash(Shop.class, stage -> {
            failOnce(stage, $.Tally.echoed);
            assertItAsks(stage, "step 2 (update Tally) was not reversed");
            stage.retry("m", Effects.KEEP);

            assertThat(List.of(field(stage, "late"), field(stage, "taken"))).containsExactly(10L, 1L);
        });
    }

    @Test
    void oneSubtractionAnswersOnlyTheAdditionBesideItsUndo() {
        withoutCrash(Shop.class, stage -> {
            failOnce(stage, $.Tally.listened);

            assertItAsks(stage, "step 2 (update Tally)");
            assertThat(field(stage, "taken")).isEqualTo(6);
        });
    }

    @Test
    void anUndoMayComeBeforeTheStepsThatItReverses() {
        withoutCrash(Loops.class, stage -> {
            failOnce(stage, $.Tally.hit);
            stage.operate("m", Operation.RETRY);

            assertThat(stage.accepted).endsWith("release b", "reserve a", "reserve b", "ship");
        });
    }

    @Test
    void aTransactionThatWasReversedInPartNeedsAConfirmation() {
        withoutCrash(Loops.class, stage -> {
            failOnce(stage, $.Tally.dozed);

            assertItAsks(stage, "step 0 (atomically)");
            assertThat(field(stage, "late")).isEqualTo(10);
        });
    }

    @Test
    void aChargeIsNotTakenForPaidIfTheUndoHasStartedARuleThatMayHaveRefundedIt() {
        withoutCrash(Loops.class, stage -> {
            failOnce(stage, $.Tally.echoed);

            assertItAsks(stage, "step 2 (call partner.tell)");
            assertThat(stage.accepted).containsExactly("charge", "refund");
        });
    }
}
