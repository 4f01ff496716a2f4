package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that gets past a failure has no error, and all its attempts for the next one. */
class AttemptsRehearsalTest {
    private static final Duration PAUSE = Duration.ofMinutes(1);

    static final class Dunning implements Business {
        final Rule dun = on($.Tally.hit, hit -> {
                    remind(1, hit);
                    switch (hit.other()) {
                        case "sleep" -> sleep(days(30));
                        case "next" -> next($.Bell.rung, $.Bell.listener.is(1L), days(30));
                        case "ask" -> send($.Order.price, new Order.Quote("o1", 1));
                        case "each" -> each($.Slot, slot -> {});
                        default -> {}
                    }
                    remind(2, hit);
                })
                .retry(new Retry(3, PAUSE, PAUSE));

        final Rule price = on($.Order.price, quote -> new Order.Price(quote.amount()));

        private static void remind(long number, Tally.Hit hit) {
            Run.current().call("outside", "try", new Tally.Hit(hit.tally(), hit.other(), number), Tally.Hit.class);
        }
    }

    /** The partner fails this often for each of the two reminders. */
    private static Rehearsal dunning(String between, int first, int second) {
        int[] failures = {0, first, second};
        return rehearse(Dunning.class)
                .answering("outside", "try", request -> {
                    if (failures[request.get("number").asInt()]-- > 0) {
                        throw new IllegalStateException("the partner is down");
                    }
                    return request;
                })
                .when($.Tally.hit, new Tally.Hit("t", between, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep", "next", "ask", "each", "nothing"})
    void anEarlierOutageUsesUpNoAttemptsOfALaterOne(String between) {
        dunning(between, 2, 2)
                .after(days(31))
                .then(world -> assertThat(world.runs("Dunning.dun"))
                        .singleElement()
                        .satisfies(run -> {
                            assertThat(run.state()).isEqualTo(RunState.COMPLETED);
                            assertThat(world.calls()).hasSize(6);
                        }));
    }

    @Test
    void oneOutageStillHasOnlyItsAttempts() {
        dunning("sleep", 2, 100)
                .after(days(31))
                .thenFails("KON-5002")
                .then(world -> assertThat(world.calls()).hasSize(3 + 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep", "next"})
    void aRunThatHasRecoveredRestsWithoutAnError(String between) {
        dunning(between, 1, 0)
                .after(hours(1))
                .then(world -> assertThat(world.runs("Dunning.dun"))
                        .singleElement()
                        .satisfies(run -> {
                            assertThat(run.wakeAt()).isAfter(Rehearsal.START.plus(days(29)));
                            assertThat(run.error()).isNull();
                        }));
    }
}
