package kontor.testkit;

import static kontor.kernel.run.RunState.CANCELLED;
import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.kernel.run.RunState.FAILED;
import static kontor.kernel.run.RunState.WAITING;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages that a rule collects for one key arrive in order. */
@Tag("when-testkit-changes")
class FlowOrderTest {
    private static final Retry PATIENT = new Retry(3, minutes(5), minutes(5));

    static final class Collecting implements Business {
        final Rule debounced = on($.Tally.hit, hit -> tell(hit.number()))
                .debounce(seconds(2), Hit::other)
                .retry(PATIENT);
        final Rule batched = onBatch($.Tally.echoed, hits -> tell(hits.getLast().number()))
                .batch(5, seconds(2))
                .retry(PATIENT);
        final Rule asking = on(
                        $.Tally.wondered, hit -> send($.Order.price, new Order.Quote("q" + hit.number(), hit.number())))
                .debounce(seconds(2));
        final Rule price = on($.Order.price, quote -> {
                    tell(quote.amount());
                    return new Order.Price(0);
                })
                .retry(PATIENT);
    }

    private static void theOldEditFailsOnce(Event<Hit> edit) {
        withCrashAtEveryStep(Collecting.class, stage -> {
            stage.downFor = "";
            stage.send("old", edit, new Hit("a", "k", 1));
            stage.after(minutes(1));
            stage.downFor = null;
            stage.send("new", edit, new Hit("a", "k", 2));
            stage.after(hours(1));
            assertThat(stage.accepted).containsExactly("1", "2");
        });
    }

    @Test
    void aNewerEditWaitsForTheRetryOfAnOlderOne() {
        theOldEditFailsOnce($.Tally.hit);
    }

    @Test
    void aBatchWaitsForTheRetryOfTheOneBefore() {
        theOldEditFailsOnce($.Tally.echoed);
    }

    @Test
    void aNewerEditWaitsForACommandThatAnOlderOneHasSent() {
        theOldEditFailsOnce($.Tally.wondered);
    }

    private static void anEditFailsForGood(FlowStage stage) {
        stage.downFor = "";
        stage.send("old", $.Tally.hit, new Hit("a", "k", 1));
        stage.after(hours(1));
        assertThat(stage.states("old")).containsExactly(FAILED);
        stage.downFor = null;
    }

    @Test
    void aManualRetryOfAnOldEditDoesNotOverwriteANewerOne() {
        withCrashAtEveryStep(Collecting.class, stage -> {
            anEditFailsForGood(stage);
            stage.send("new", $.Tally.hit, new Hit("b", "k", 2));
            stage.after(minutes(1));
            stage.operate("old", Operation.RETRY);
            stage.after(minutes(1));
            assertThat(stage.accepted).containsExactly("2");
            assertThat(stage.states("old")).containsExactly(COMPLETED);
            assertThat(stage.run("old").result().get("supersededBy").asText())
                    .isEqualTo(stage.run("new").id());
        });
    }

    @Test
    void aManualRetrySendsAnEditThatIsStillTheNewestOfItsKey() {
        withCrashAtEveryStep(Collecting.class, stage -> {
            anEditFailsForGood(stage);
            stage.send("other", $.Tally.hit, new Hit("a", "another key", 2));
            stage.after(minutes(1));
            stage.operate("old", Operation.RETRY);
            stage.after(minutes(1));
            assertThat(stage.accepted).containsExactly("2", "1");
        });
    }

    private static void threeEdits(FlowStage stage) {
        for (int i = 1; i <= 3; i++) {
            stage.send("m" + i, $.Tally.hit, new Hit("s" + i, "k", i));
        }
    }

    @Test
    void supersededRunsCompleteOnlyWithTheRunInTheirPlace() {
        withCrashAtEveryStep(Collecting.class, stage -> {
            stage.downFor = "";
            threeEdits(stage);
            stage.after(minutes(1));
            assertThat(stage.states("m1", "m2")).containsOnly(WAITING);
            stage.downFor = null;
            stage.after(minutes(5));
            assertThat(stage.states("m1", "m2", "m3")).containsOnly(COMPLETED);
            assertThat(stage.accepted).containsExactly("3");
        });
    }

    @Test
    void supersededRunsAreCancelledWhenThatRunFails() {
        withCrashAtEveryStep(Collecting.class, stage -> {
            stage.downFor = "3";
            threeEdits(stage);
            stage.after(hours(1));
            assertThat(stage.states("m1", "m2", "m3")).containsExactly(CANCELLED, CANCELLED, FAILED);
            assertThat(stage.run("m1").error().code()).isEqualTo("KON-5303");
            assertThat(stage.accepted).isEmpty();
        });
    }

    @Test
    void supersededRunsAreCancelledWithThatRun() {
        withCrashAtEveryStep(Collecting.class, stage -> {
            threeEdits(stage);
            stage.operate("m3", Operation.CANCEL);
            assertThat(stage.states("m1", "m2", "m3")).containsOnly(CANCELLED);
        });
    }

    @Test
    void aBurstOfThousandsEndsWithItsLastRun() {
        FlowStage.withoutCrash(Collecting.class, stage -> {
            for (int i = 0; i < 5_000; i++) {
                stage.send("m" + i, $.Tally.wondered, new Hit("a", "-", i));
            }
            stage.after(minutes(1));
            assertThat(stage.states("m0", "m2500", "m4999")).containsOnly(COMPLETED);
            assertThat(stage.accepted).containsExactly("4999");
        });
    }
}
