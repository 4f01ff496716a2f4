package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.sdk.Do.about;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.sleep;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A crash changes neither whose turn it is, nor the order of delayed messages. */
@Tag("when-testkit-changes")
class TurnsAfterCrashTest {
    static final class Ordered implements Business {
        final Rule ordered = on($.Tally.hit, hit -> {
                    if (hit.other().equals("sleeps")) {
                        sleep(minutes(1));
                    }
                    if (hit.other().equals("waits")) {
                        next($.Tally.echoed, about("a"), minutes(30));
                    }
                    tell("begin " + hit.number());
                    tell("end " + hit.number());
                })
                .inOrder()
                .retry(new Retry(3, minutes(5), minutes(5)));

        final Rule later = on($.Tally.dozed, hit -> {
            for (int i = 0; i < 4; i++) {
                send(
                        $.Tally.toggled,
                        new Hit("a", "x".repeat(i % 2 == 0 ? 5_000 : 1), i),
                        in(hours(hit.number()).plusSeconds(1)));
            }
        });

        final Rule due =
                on($.Tally.toggled, hit -> tell(hit.number() + ":" + hit.other().length()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleeps", "waits"})
    void anOlderRunThatWakesStaysBehindTheOneThatHasTheTurn(String older) {
        withCrashAtEveryStep(Ordered.class, stage -> {
            stage.send("older", $.Tally.hit, new Hit("a", older, 1));
            stage.downFor = "end 2";
            stage.send("newer", $.Tally.hit, new Hit("a", "", 2));
            stage.send("answer", $.Tally.echoed, new Hit("a", "", 0));
            stage.after(minutes(2));
            stage.send("newest", $.Tally.hit, new Hit("a", "", 3));
            stage.downFor = "end 1";
            stage.after(minutes(4));

            stage.downFor = null;
            stage.after(hours(1));

            assertThat(stage.accepted).containsExactly("begin 2", "end 2", "begin 1", "end 1", "begin 3", "end 3");
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void largeAndSmallDelayedMessagesArriveWholeAndInOrder(int hours) {
        withCrashAtEveryStep(Ordered.class, stage -> {
            stage.send("m", $.Tally.dozed, new Hit("a", "", hours));
            stage.after(hours(6));

            assertThat(stage.accepted).containsExactly("0:5000", "1:1", "2:5000", "3:1");
        });
    }
}
