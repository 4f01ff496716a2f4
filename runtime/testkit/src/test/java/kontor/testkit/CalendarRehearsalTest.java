package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Order;
import org.junit.jupiter.api.Test;

class CalendarRehearsalTest {
    private static final String WEST = "America/Los_Angeles";
    private static final Order.Placed ORDER = new Order.Placed("o1", "ann", 1);

    static final class Trial implements Business {
        final Rule placed = on($.Order.placed, order -> {
            mark("trial", in(days(30, WEST)));
            mark("before", ago(months(1, WEST)));
            sleep(days(30, WEST));
            mark("slept", now());
            next($.Order.repeated, $.Order.id.is("other"), months(1, WEST));
            mark("waited", now());
        });

        final Rule monthly = on($.Order.repeated, order -> {
            var start = now();
            for (int n = 1; n <= 3; n++) {
                sleepUntil(months(n).after(start));
                mark("month " + n, now());
            }
        });

        final Rule asked = on(
                $.Bell.rung,
                bell -> user.decide(Question.approval("trial", "Longer?").within(months(1, WEST))));

        private static void mark(String what, Instant at) {
            db.create($.Mark, new Mark(what, what, at.toString()));
        }
    }

    private static void marked(Rehearsed world, String what, String at) {
        assertThat(world.entity($.Mark, what).about()).as(what).isEqualTo(at);
    }

    @Test
    void aTrialEndsAtItsTimeOfDayThoughClocksChange() {
        // 1 March, 23:30 in Los Angeles, whose clocks go forward on the 14th.
        rehearse(Trial.class)
                .at(Instant.parse("2027-03-02T07:30:00Z"))
                .when($.Order.placed, ORDER)
                .afterCrashAtEveryStep()
                .after(Duration.ofDays(70))
                .then(world -> {
                    marked(world, "trial", "2027-04-01T06:30:00Z");
                    marked(world, "before", "2027-02-02T07:30:00Z");
                    marked(world, "slept", "2027-04-01T06:30:00Z");
                    marked(world, "waited", "2027-05-01T06:30:00Z");
                })
                .thenNothingFails();
    }

    @Test
    void monthsThatAreCountedFromTheStartKeepItsDay() {
        rehearse(Trial.class)
                .at(Instant.parse("2027-01-31T12:00:00Z"))
                .when($.Order.repeated, ORDER)
                .after(Duration.ofDays(100))
                .then(world -> {
                    marked(world, "month 1", "2027-02-28T12:00:00Z");
                    marked(world, "month 2", "2027-03-31T12:00:00Z");
                    marked(world, "month 3", "2027-04-30T12:00:00Z");
                });
    }

    @Test
    void aQuestionExpiresByTheCalendar() {
        rehearse(Trial.class)
                .at(Instant.parse("2027-03-02T07:30:00Z"))
                .when($.Bell.rung, new Bell("b", 1, true))
                .then(world -> assertThat(world.list(kontor.sdk.builtin.$.Task))
                        .singleElement()
                        .satisfies(task -> assertThat(task.due()).isEqualTo("2027-04-02T06:30:00Z")));
    }

    @Test
    void anUnknownZoneIsRefusedByName() {
        assertThatThrownBy(() -> days(30, "Europe/Berln"))
                .hasMessageContaining("'Europe/Berln' is not a time zone")
                .isInstanceOf(KontorException.class);
        assertThatThrownBy(() -> every("@daily", () -> {}).zone("PST8"))
                .hasMessageContaining("'PST8' is not a time zone");
    }
}
