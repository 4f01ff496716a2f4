package kontor.testkit;

import static kontor.kernel.run.RunState.CANCELLED;
import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.kernel.run.RunState.FAILED;
import static kontor.kernel.run.RunState.REFUSED;
import static kontor.kernel.run.RunState.RETRYING;
import static kontor.kernel.run.RunState.SLEEPING;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally.Hit;
import kontor.testkit.words.Tally.Take;
import kontor.testkit.words.Tally.Taken;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The members of a batch show its state, and each can be taken out of it. */
@Tag("when-testkit-changes")
class FlowBatchTest {
    static List<String> texts(List<Hit> hits) {
        return hits.stream().map(Hit::tally).toList();
    }

    static final class Lists implements Business {
        final Rule whole = onBatch($.Tally.hit, all -> tell(texts(all)))
                .batch(3, minutes(1))
                .retry(new Retry(3, minutes(5), minutes(5)));
        final Rule oneByOne = onBatch($.Tally.echoed, all -> texts(all).forEach(FlowStage::tell))
                .batch(3, minutes(1));
        final Rule picky = onBatch($.Tally.refused, all -> {
                    if (texts(all).contains("bad")) {
                        throw refuse("one is bad");
                    }
                    tell(texts(all));
                })
                .batch(3, minutes(1));
        final Rule twice = onBatch($.Tally.dozed, all -> {
                    tell("first " + texts(all));
                    sleep(minutes(10));
                    tell("second " + texts(all));
                })
                .batch(3, minutes(1));
    }

    static final class Asking implements Business {
        final Rule asks = onBatch(
                        $.Tally.hit,
                        all -> all.forEach(hit -> kontor.sdk.Do.send($.Tally.take, new Take(hit.tally(), 0))))
                .batch(3, minutes(1))
                .retry(Retry.never());
        final Rule answers = on($.Tally.take, take -> {
                    tell("begin " + take.tally());
                    tell("end " + take.tally());
                    return new Taken(1);
                })
                .retry(Retry.never());
    }

    private static void send(FlowStage stage, Event<Hit> verb, String texts) {
        for (var text : texts.split(" ", -1)) {
            stage.send(text, verb, new Hit(text, "-", 0));
        }
    }

    @Test
    void membersShowTheStateOfTheirBatchAndARetryOfAnyRetriesIt() {
        withCrashAtEveryStep(Lists.class, stage -> {
            stage.downFor = "";
            send(stage, $.Tally.hit, "x y z");
            assertThat(stage.states("x", "y", "z")).containsOnly(RETRYING);
            stage.after(hours(1));
            assertThat(stage.states("x", "y", "z")).containsOnly(FAILED);
            assertThat(stage.run("z").error().detail()).contains(stage.run("x").id());

            stage.downFor = null;
            stage.operate("z", Operation.RETRY);
            assertThat(stage.states("x", "y", "z")).containsOnly(COMPLETED);
            assertThat(stage.run("z").error()).isNull();
            assertThat(stage.accepted).containsExactly("[x, y, z]");
        });
    }

    private static void takeOutAndRetry(FlowStage stage) {
        stage.operate("bad", Operation.CANCEL);
        stage.operate("y", Operation.RETRY);
        assertThat(stage.states("x", "bad", "y")).containsExactly(COMPLETED, CANCELLED, COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bad x y", "x bad y"})
    void aMessageThatThePartnerRefusesIsTakenOut(String texts) {
        withCrashAtEveryStep(Lists.class, stage -> {
            send(stage, $.Tally.hit, texts);
            assertThat(stage.states("x", "bad", "y")).containsOnly(FAILED);
            takeOutAndRetry(stage);
            assertThat(stage.accepted).containsExactly("[x, y]");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"bad x y", "x bad y"})
    void aMessageThatTheRuleRefusesIsTakenOut(String texts) {
        FlowStage.withoutCrash(Lists.class, stage -> {
            send(stage, $.Tally.refused, texts);
            assertThat(stage.states("x", "bad", "y")).containsOnly(REFUSED);
            takeOutAndRetry(stage);
            assertThat(stage.accepted).containsExactly("[x, y]");
        });
    }

    @Test
    void whatWasDoneBeforeTheBadMessageIsNotRepeated() {
        withCrashAtEveryStep(Lists.class, stage -> {
            send(stage, $.Tally.echoed, "x bad y");
            takeOutAndRetry(stage);
            assertThat(stage.accepted).containsExactly("x", "y");
        });
    }

    @Test
    void aCommandWhoseRunHasFailedIsNotSentAgainUnasked() {
        FlowStage.withoutCrash(Asking.class, stage -> {
            stage.downFor = "end x";
            send(stage, $.Tally.hit, "x y z");
            stage.downFor = null;
            stage.operate("z", Operation.CANCEL);
            stage.operate("x", Operation.RETRY);
            assertThat(stage.accepted).containsExactly("begin x");
            assertThat(stage.run("x").error().code()).isEqualTo("KON-5302");
        });
    }

    @Test
    void aRetryFindsTheBatchWhileItIsHandedOn() {
        FlowStage.withoutCrash(Lists.class, stage -> {
            send(stage, $.Tally.hit, "bad x y");
            stage.operate("x", Operation.CANCEL);
            stage.begin("bad", Operation.CANCEL);
            stage.operate("y", Operation.RETRY);
            assertThat(stage.states("bad", "x", "y")).containsExactly(CANCELLED, CANCELLED, COMPLETED);
            assertThat(stage.accepted).containsExactly("[y]");
        });
    }

    @Test
    void theBatchOfACancelledRunGoesOnBeforeTheNextOne() {
        withCrashAtEveryStep(Lists.class, stage -> {
            stage.downFor = "x";
            send(stage, $.Tally.hit, "x y z a b c");
            stage.operate("x", Operation.CANCEL);
            assertThat(stage.accepted).containsExactly("[y, z]", "[a, b, c]");
            assertThat(stage.states("x", "y", "z")).containsExactly(CANCELLED, COMPLETED, COMPLETED);
        });
    }

    @Test
    void theRunThatTakesABatchOverDoesNotRepeatItsEffects() {
        withCrashAtEveryStep(Lists.class, stage -> {
            send(stage, $.Tally.dozed, "x y z");
            assertThat(stage.states("x", "y", "z")).containsOnly(SLEEPING);
            stage.operate("x", Operation.CANCEL);
            stage.operate("z", Operation.WAKE);
            assertThat(stage.accepted).containsExactly("first [x, y, z]", "second [y, z]");
        });
    }

    static final class Inviting implements Business {
        final Rule invite = onBatch(
                        $.Tally.hit, all -> texts(all).forEach(text -> tell(List.of(text, user.newCode(12)))))
                .batch(3, minutes(1));
    }

    @Test
    void noMessageInheritsTheCodeOfOneThatHasLeft() {
        FlowStage.withoutCrash(Inviting.class, stage -> {
            send(stage, $.Tally.hit, "x bad y");
            stage.operate("x", Operation.CANCEL);
            stage.operate("bad", Operation.CANCEL);
            stage.operate("y", Operation.RETRY);
            // The call for y might have replaced one for the whole list under the name of x.
            assertThat(stage.run("y").error().code()).isEqualTo("KON-5302");
            stage.operate("y", Operation.RETRY);
            // The stage notes each draw as an empty text, and answers it with "ok".
            assertThat(stage.accepted).containsExactly("", "[x, ok]", "", "", "[y, ok]");
        });
    }
}
