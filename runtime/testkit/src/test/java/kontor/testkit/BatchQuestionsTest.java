package kontor.testkit;

import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static kontor.testkit.FlowStage.withoutCrash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest.Seat;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a batch that has lost a message asks, and how far an operator's answer reaches. */
@Tag("when-testkit-changes")
class BatchQuestionsTest {
    private static List<String> ids(List<Hit> all) {
        return all.stream().map(Hit::tally).toList();
    }

    static final class Bank implements Business {
        final Rule credits = onBatch($.Tally.hit, all -> {
                    for (var hit : all) {
                        tell("collect " + hit.tally());
                        db.upsert($.Tally, hit.other(), $.Tally.hits.plus(hit.number()));
                    }
                    sleep(minutes(10));
                })
                .batch(3, minutes(1))
                .retry(Retry.never());

        final Rule labels = onBatch($.Tally.echoed, all -> {
                    var labels = Run.current().call("bank", "labels", ids(all), String[].class);
                    for (int i = 0; i < all.size(); i++) {
                        tell("print " + all.get(i).tally() + " " + labels[i]);
                    }
                })
                .batch(3, minutes(1))
                .retry(Retry.never());

        final Rule receipts = onBatch($.Tally.housed, all -> {
                    for (var hit : all) {
                        var reference = Run.current().call("bank", "pay", hit.number(), String.class);
                        tell("receipt " + hit.tally() + " " + reference);
                    }
                    tell("close " + ids(all));
                })
                .batch(3, minutes(1))
                .retry(Retry.never());

        final Rule counts = onBatch($.Tally.dozed, all -> {
                    undo(() -> send($.Tally.raced, new Hit("t", "", 0)));
                    tell("count " + all.size());
                    ids(all).forEach(id -> tell("pay " + id));
                    tell("close");
                })
                .batch(3, minutes(1))
                .retry(Retry.never());

        final Rule funds = onBatch($.Tally.claimed, all -> {
                    undo(() -> db.upsert($.Tally, "undone", $.Tally.hits.plus(1)));
                    ids(all).forEach(id -> tell("pay " + id + " of " + all.size()));
                    tell("close");
                })
                .batch(3, minutes(1))
                .retry(Retry.never());

        final Rule numbers = onBatch($.Tally.listened, all -> {
                    tell(all.stream().map(Hit::number).toList());
                    sleep(minutes(10));
                })
                .batch(3, minutes(1));

        final Rule warns = on($.Tally.toggled, _ -> {
                    undo(() -> db.upsert($.Tally, "undone", $.Tally.hits.plus(1)));
                    if (db.find($.Tally, "undone").isPresent()) {
                        tell("warn");
                    }
                    tell("pay");
                    tell("close");
                })
                .retry(Retry.never());

        final Rule released = on($.Tally.raced, _ -> {});

        final Rule seats = onBatch($.Guest.seated, all -> {
                    var names = all.stream().map(Seat::name).toList();
                    var seats = Run.current().call("bank", "labels", names, String[].class);
                    sleep(minutes(10));
                    tell(names.getLast() + " " + seats[names.size() - 1]);
                })
                .batch(3, minutes(1));
    }

    private static void sendBatch(FlowStage stage, Event<Hit> verb) {
        List.of("x", "y", "z").forEach(id -> stage.send(id, verb, new Hit(id, "ann", 100)));
    }

    private static String question(FlowStage stage, String message) {
        var error = Objects.requireNonNull(stage.run(message).error());
        return error.code() + " " + error.detail();
    }

    private static long balance(FlowStage stage) {
        return stage.store
                .entity("Tally", "ann")
                .toCompletableFuture()
                .join()
                .orElseThrow()
                .state()
                .path("hits")
                .asLong();
    }

    @Test
    void theCreditOfALostMessageIsNotTakenForAnEqualOneThatWasNeverMade() {
        withoutCrash(Bank.class, stage -> {
            stage.downFor = "collect y";
            sendBatch(stage, $.Tally.hit);
            stage.downFor = null;
            stage.operate("x", Operation.CANCEL);
            stage.operate("y", Operation.RETRY);

            assertThat(balance(stage)).isEqualTo(300);
        });
    }

    @Test
    void anOperatorKeepsACreditThatMayBeThatOfALostMessage() {
        withoutCrash(Bank.class, stage -> {
            sendBatch(stage, $.Tally.hit);
            stage.operate("y", Operation.CANCEL);
            stage.after(minutes(10));
            assertThat(question(stage, "x")).contains("KON-5302", "is the first of 3 that have the same request");

            stage.retry("z", Effects.KEEP);
            assertThat(question(stage, "x")).contains("Step 7", "has the same request");
            stage.retry("z", Effects.KEEP);

            assertThat(stage.states("x", "z")).containsOnly(COMPLETED);
            assertThat(balance(stage)).isEqualTo(300);
        });
    }

    @Test
    void creditsOfOtherAmountsThanThatOfTheLostMessageNeedNoQuestion() {
        withCrashAtEveryStep(Bank.class, stage -> {
            stage.send("x", $.Tally.hit, new Hit("x", "ann", 100));
            stage.send("y", $.Tally.hit, new Hit("y", "ann", 20));
            stage.send("z", $.Tally.hit, new Hit("z", "ann", 3));
            stage.operate("y", Operation.CANCEL);
            stage.after(minutes(10));

            assertThat(stage.states("x", "z")).containsOnly(COMPLETED);
            assertThat(balance(stage)).isEqualTo(123);
        });
    }

    @Test
    void aPaymentWhoseReferenceALostMessageHasCitedIsNotTakenForAnEqualOne() {
        withoutCrash(Bank.class, stage -> {
            var payments = new AtomicInteger();
            stage.bank = _ -> Json.of("PAY" + payments.incrementAndGet());
            failAndLose(stage, $.Tally.housed, "x");
            stage.operate("y", Operation.RETRY);

            assertThat(stage.accepted)
                    .containsExactly("receipt x PAY1", "receipt y PAY2", "receipt z PAY3", "close [y, z]");
            assertThat(payments).hasValue(3);
        });
    }

    private static List<String> serveLabels(FlowStage stage) {
        var keys = new ArrayList<String>();
        var requests = new ArrayList<List<String>>();
        stage.bank = call -> {
            if (!keys.contains(call.key())) {
                keys.add(call.key());
                requests.add(call.request()
                        .valueStream()
                        .map(id -> "for-" + id.asText())
                        .toList());
            }
            return Json.of(requests.get(keys.indexOf(call.key())));
        };
        return keys;
    }

    @Test
    void aListThatAnsweredTheLongerBatchIsNotReadByPosition() {
        withCrashAtEveryStep(Bank.class, stage -> {
            var keys = serveLabels(stage);
            stage.downFor = "print y";
            sendBatch(stage, $.Tally.echoed);
            stage.operate("y", Operation.CANCEL);
            stage.operate("x", Operation.RETRY);
            assertThat(question(stage, "x")).contains("KON-5302", "by position");
            assertThat(keys).hasSize(1);

            stage.operate("x", Operation.RETRY);

            assertThat(stage.accepted).containsExactly("print x for-x", "print z for-z");
        });
    }

    @Test
    void norIsOneThatThePartnerRepeatsForItsKeyAfterAnErasure() {
        withoutCrash(Bank.class, stage -> {
            serveLabels(stage);
            List.of("ann", "bob", "cyd").forEach(id -> stage.send(id, $.Guest.seated, new Seat(id, "Name-" + id, "t")));
            stage.forget("bob");
            stage.after(minutes(10));

            assertThat(question(stage, "ann")).contains("KON-5302", "the same idempotency key");
            assertThat(stage.accepted).isEmpty();
        });
    }

    @Test
    void aCallForAListOfNumbersIsRecognisedWhenItHasLostOne() {
        withoutCrash(Bank.class, stage -> {
            List.of(1, 2, 3).forEach(n -> stage.send("m" + n, $.Tally.listened, new Hit("t", "", n)));
            stage.operate("m2", Operation.CANCEL);
            stage.after(minutes(10));

            assertThat(stage.states("m1", "m3")).containsOnly(COMPLETED);
            assertThat(stage.accepted).containsExactly("[1, 2, 3]");
        });
    }

    private static void failAndLose(FlowStage stage, Event<Hit> verb, String lost) {
        stage.downFor = "close";
        sendBatch(stage, verb);
        stage.operate(lost, Operation.CANCEL);
        stage.downFor = null;
    }

    @Test
    void anAnswerAboutOneStepDoesNotReplaceTheChoiceForTheOthers() {
        withCrashAtEveryStep(Bank.class, stage -> {
            failAndLose(stage, $.Tally.dozed, "y");
            stage.retry("x", Effects.KEEP);
            assertThat(question(stage, "x")).contains("KON-5112", "step 3 (call partner.tell)");

            stage.retry("z", Effects.REPEAT);

            assertThat(stage.accepted).containsExactly("count 3", "pay x", "pay y", "pay z", "count 2", "close");
        });
    }

    @Test
    void norDoesItStandForAChoiceThatWasNeverMade() {
        withoutCrash(Bank.class, stage -> {
            failAndLose(stage, $.Tally.dozed, "x");
            stage.operate("y", Operation.RETRY);
            stage.retry("y", Effects.REPEAT);

            assertThat(question(stage, "y")).contains("step 5").endsWith(Effects.ADVICE);
            assertThat(stage.accepted).containsOnlyOnce("pay y");
        });
    }

    @Test
    void aQuestionNamesTheEarlierStepOfTheSameMessage() {
        withoutCrash(Bank.class, stage -> {
            failAndLose(stage, $.Tally.claimed, "x");
            stage.operate("y", Operation.RETRY);

            assertThat(question(stage, "y")).startsWith("KON-5112 step 4 ");
        });
    }

    @Test
    void anEffectThatWasTakenForAnAddedStepIsStillKeptForItsOwn() {
        withoutCrash(Bank.class, stage -> {
            stage.downFor = "close";
            stage.send("m", $.Tally.toggled, new Hit("t", "", 0));
            stage.downFor = null;
            stage.operate("m", Operation.RETRY);
            stage.retry("m", Effects.REPEAT);
            stage.retry("m", Effects.KEEP);

            assertThat(stage.accepted).containsExactly("pay", "warn", "close");
        });
    }
}
