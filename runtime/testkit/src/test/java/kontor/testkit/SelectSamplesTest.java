package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.after;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.select;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.upon;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.Samples.ID;
import static kontor.testkit.Samples.note;
import static kontor.testkit.Samples.noted;
import static kontor.testkit.Samples.open;
import static kontor.testkit.Samples.sample;
import static kontor.testkit.Samples.signal;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Matter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code select}, and waits until an instant. */
@Tag("slow")
class SelectSamplesTest {
    static final class Choices implements Business {
        final Rule deferredChoice = on($.Matter.opened, matter -> {
                    sleep(hours(1));
                    for (int i = 0; i < 2; i++) {
                        note(decision(matter.id()));
                    }
                })
                .when(sample("16"));

        final Rule dynamicPartialJoin = on($.Matter.opened, matter -> {
                    int wanted = 1;
                    for (int done = 0; done < wanted; ) {
                        boolean isMore = select(
                                upon($.Matter.added, about(matter.id()), _ -> true),
                                upon($.Matter.approved, about(matter.id()), _ -> false));
                        wanted += isMore ? 1 : 0;
                        done += isMore ? 0 : 1;
                    }
                    note("joined " + wanted);
                })
                .when(sample("36"));

        final Rule auction = on($.Matter.opened, matter -> {
                    var deadline = in(hours(1));
                    sleep(hours(2));
                    for (var bid = next($.Matter.added, about(matter.id()), deadline);
                            bid.isPresent();
                            bid = next($.Matter.added, about(matter.id()), deadline)) {
                        note(bid.get().text());
                    }
                    note("then " + next($.Matter.added, about(matter.id())).text());
                })
                .when(sample("auction"));

        final Rule trigger = on($.Matter.opened, matter -> {
                    note("opened");
                    note("changed");
                    int count = select(
                            upon($.Matter.closed, about(matter.id()), _ -> 0),
                            upon(
                                    $.Matter.lines.changes(),
                                    about(matter.id()),
                                    changed -> changed.lines().size()));
                    note("lines " + count);
                })
                .when(sample("trigger"));

        private static String decision(String id) {
            return select(
                    upon($.Matter.approved, about(id), yes -> "approved " + yes.text()),
                    upon($.Matter.rejected, about(id), no -> "rejected " + no.text()),
                    after(days(9), () -> "too late"),
                    after(days(3), () -> "late"));
        }
    }

    @Test
    void pattern16TakesTheEarliestEventOnceAndLearnsItsReason() {
        open(Choices.class, "16")
                .when($.Matter.rejected, signal("price"))
                .when($.Matter.approved, signal("ann"))
                .after(hours(1))
                .then(noted("rejected price", "approved ann"));
    }

    @Test
    void theEarliestDeadlineEndsAChoiceWithoutAnEvent() {
        open(Choices.class, "16")
                .after(hours(2))
                .when($.Matter.approved, signal("ann"))
                .after(days(3))
                .then(noted("approved ann", "late"));
    }

    @Test
    void theEarliestEventWinsInEveryOrderOfTheSteps() {
        rehearse(Choices.class)
                .when($.Matter.opened, new Matter.Opened(ID, "16"))
                .after(hours(2))
                .when($.Matter.rejected, signal("price"))
                .when($.Matter.approved, signal("ann"))
                .inManyOrders(40)
                .then(noted("rejected price", "approved ann"));
    }

    @Test
    void pattern36JoinsANumberOfResultsThatGrowsMeanwhile() {
        open(Choices.class, "36")
                .when($.Matter.added, signal(""))
                .when($.Matter.approved, signal(""))
                .when($.Matter.added, signal(""))
                .when($.Matter.approved, signal(""))
                .when($.Matter.approved, signal(""))
                .then(noted("joined 3"));
    }

    @Test
    void aBidAfterTheDeadlineDoesNotCountEvenIfTheWaitBeginsLaterStill() {
        open(Choices.class, "auction")
                .after(minutes(59))
                .when($.Matter.added, signal("in time"))
                .after(seconds(64))
                .when($.Matter.added, signal("late"))
                .after(hours(1))
                .then(noted("in time", "then late"));
    }

    @Test
    void aTriggerIsACase() {
        open(Choices.class, "trigger").then(noted("opened", "changed", "lines 2"));
    }
}
