package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chain of messages may go on for ever if it waits. */
class ChainsTest {
    private static final int LINKS = 70;

    static final class Relay implements Business {
        final Rule link = on($.Tally.hit, hit -> {
            if (hit.number() == LINKS) {
                db.create($.Mark, new Mark("end", "", ""));
                return;
            }
            var next = new Tally.Hit("t", hit.other(), hit.number() + 1);
            switch (hit.other()) {
                case "delay" -> send($.Tally.hit, next, in(seconds(1)));
                case "tiny delay" -> send($.Tally.hit, next, in(Duration.ofMillis(5)));
                case "past delay" -> send($.Tally.hit, next, ago(days(1)));
                case "branch" -> all(List.of(1), atOnce(1), _ -> send($.Tally.hit, next));
                case "sleep, branch" -> {
                    sleep(seconds(1));
                    all(List.of(1), atOnce(1), _ -> send($.Tally.hit, next));
                }
                case "sleep, write" -> {
                    sleep(seconds(1));
                    db.create($.Bell, new Bell(newId(), next.number(), true));
                }
                default -> {
                    pause(hit);
                    send($.Tally.hit, next);
                }
            }
        });

        final Rule written =
                on($.Bell.created, bell -> send($.Tally.hit, new Tally.Hit("t", "sleep, write", bell.listener())));

        private static void pause(Tally.Hit hit) {
            var own = $.Bell.listener.is(hit.number());
            switch (hit.other()) {
                case "sleep" -> sleep(seconds(1));
                case "tiny sleep" -> sleep(Duration.ofMillis(5));
                case "timeout" -> next($.Bell.rung, own, seconds(1));
                case "sleeping branch" -> all(List.of(1), atOnce(1), _ -> sleep(hours(1)));
                case "delay beside it" -> send($.Tally.echoed, hit, in(days(1)));
                case "own event" -> {
                    send($.Bell.rung, new Bell("b", hit.number(), true));
                    next($.Bell.rung, own, days(1));
                }
                default -> next($.Bell.rung, own);
            }
        }
    }

    private static Rehearsal chain(String form) {
        return rehearse(Relay.class).when($.Tally.hit, new Tally.Hit("t", form, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delay", "sleep", "timeout", "sleep, branch", "sleep, write", "sleeping branch"})
    void aChainThatWaitsGoesOnAndItsMessagesDoNotGrow(String form) {
        chain(form)
                .after(days(4))
                .thenCreates($.Mark, _ -> true)
                .then(world -> assertThat(world.messages())
                        .allMatch(
                                message -> message.depth() <= 3 && message.id().length() < 50));
    }

    @Test
    void soDoesOneThatWaitsForEventsFromOutside() {
        var story = chain("event");
        for (int i = 0; i < LINKS; i++) {
            story = story.when($.Bell.rung, new Bell("b", i, true));
        }
        story.thenCreates($.Mark, _ -> true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tiny delay", "past delay", "tiny sleep", "branch", "delay beside it", "own event"})
    void aTightLoopIsStopped(String form) {
        chain(form).after(days(4)).thenFails("KON-2464").thenNothingCreates($.Mark);
    }
}
