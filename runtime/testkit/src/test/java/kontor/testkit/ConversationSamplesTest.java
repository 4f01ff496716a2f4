package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.together;
import static kontor.sdk.Do.unless;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.Samples.ID;
import static kontor.testkit.Samples.note;
import static kontor.testkit.Samples.noted;
import static kontor.testkit.Samples.open;
import static kontor.testkit.Samples.signal;
import static kontor.testkit.Samples.work;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.words.WaitFilter;
import kontor.testkit.words.$;
import kontor.testkit.words.Matter;
import kontor.testkit.words.Slot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events that join an open run, continuations, and rules that are exclusive together. */
@Tag("slow")
class ConversationSamplesTest {
    @KontorEdition(2)
    static final class Accumulator implements Business {
        final Rule collect = on($.Matter.added, item -> collect(new Matter.State(item.id(), "", 0, item.text())))
                .joiningOpenRun()
                .exclusiveWith("items");

        final Rule resume = on($.Matter.collected, Accumulator::collect).exclusiveWith("items");

        private static void collect(Matter.State state) {
            var items = state.text();
            for (int i = 0; i < 2; i++) {
                var item = next($.Matter.added, about(state.id()), hours(1));
                if (item.isEmpty()) {
                    work(items, 1);
                    return;
                }
                items += item.get().text();
            }
            continueAs($.Matter.collected, new Matter.State(state.id(), "", 0, items));
        }
    }

    private static List<Matter.Signal> signals(String letters) {
        return letters.chars()
                .mapToObj(letter -> signal(Character.toString(letter)))
                .toList();
    }

    @Test
    void helloAccumulatorHandlesEachItemOnceAcrossItsContinuations() {
        rehearse(Accumulator.class)
                .afterCrashAtEveryStep()
                .whenAll($.Matter.added, signals("abcdef"))
                .after(minutes(90))
                .whenAll($.Matter.added, signals("gh"))
                .after(days(1))
                .then(noted("abcdef done", "gh done"))
                .thenNothingFails();
    }

    static final class Joining implements Business {
        final Rule start = on($.Matter.started, signal -> {
                    var second = next(
                            $.Matter.started,
                            about(signal.id()),
                            WaitFilter.keepingOthers(other -> other.text().equals("c")),
                            hours(1));
                    note(signal.text() + second.map(Matter.Signal::text).orElse(""));
                })
                .joiningOpenRun();

        final Rule pay = on($.Matter.approved, payment -> note("paid with " + payment.text()))
                .joiningOpenRun();
    }

    @Test
    void helloSignalWithStartGivesAnEventToOneRunOnlyAlsoIfItHasOvertakenAnother() {
        rehearse(Joining.class)
                .afterCrashAtEveryStep()
                .whenAll($.Matter.started, signals("abcd"))
                .after(days(1))
                .then(noted("ac", "b", "d"));
    }

    @Test
    void anEventThatNoRunWaitsForStartsItsOwn() {
        rehearse(Joining.class).whenAll($.Matter.approved, signals("ab")).then(noted("paid with a", "paid with b"));
    }

    static final class Chains implements Business {
        final Rule begin = on(
                $.Matter.opened,
                matter -> continueAs($.Matter.resumed, new Matter.State(matter.id(), matter.sample(), 0, "")));

        final Rule round = on($.Matter.resumed, state -> {
                    switch (state.sample()) {
                        case "HelloPeriodic" -> greet(state);
                        case "HelloSignalWithTimer" -> processLatest(state);
                        default -> iterate(state);
                    }
                })
                .cancelOn($.Matter.cancelled);

        private static void again(Matter.State state) {
            continueAs($.Matter.resumed, new Matter.State(state.id(), state.sample(), state.round() + 1, ""));
        }

        private static void greet(Matter.State state) {
            if (sleep(hours(1), unless($.Matter.closed, about(state.id())))) {
                work("round " + state.round(), 1);
                again(state);
            }
        }

        private static void processLatest(Matter.State state) {
            var deadline = in(hours(1));
            var latest = "none";
            for (var value = next($.Matter.added, about(state.id()), deadline);
                    value.isPresent();
                    value = next($.Matter.added, about(state.id()), deadline)) {
                latest = value.get().text();
            }
            work(latest, 1);
            again(state);
        }

        private static void iterate(Matter.State state) {
            db.upsert($.Slot, new Slot("page", state.round()));
            if (state.round() < Integer.parseInt(state.sample())) {
                again(state);
            }
        }
    }

    @Test
    void helloPeriodicLosesNoExitSignalBetweenTwoRuns() {
        open(Chains.class, "HelloPeriodic")
                .after(minutes(210))
                .when($.Matter.closed, signal(""))
                .after(days(1))
                .then(noted("round 0 done", "round 1 done"));
    }

    @Test
    void helloSignalWithTimerKeepsTheSignalsOfTheHandoverAndIsCancelledInItsLastRun() {
        open(Chains.class, "HelloSignalWithTimer")
                .whenAll($.Matter.added, signals("ab"))
                .after(minutes(90))
                .when($.Matter.added, signal("c"))
                .after(hours(4))
                .when($.Matter.cancelled, signal(""))
                .after(days(1))
                .then(noted("b done", "c done", "none undone"));
    }

    @Test
    void batchIteratorGoesBeyondTheLimitOfAChain() {
        open(Chains.class, "3")
                .then(world -> assertThat(world.entity($.Slot, "page").number()).isEqualTo(3));
        rehearse(Chains.class)
                .when($.Matter.opened, new Matter.Opened(ID, "200"))
                .then(world -> assertThat(world.entity($.Slot, "page").number()).isEqualTo(200));
    }

    static final class Machine implements Business {
        final Rule start = on($.Matter.started, signal -> Samples.section("start " + signal.text(), 2))
                .exclusiveWith("machine");
        final Rule stop = on($.Matter.stopped, signal -> Samples.section("stop " + signal.text(), 1))
                .exclusiveWith("machine");
        final Rule assign = on($.Matter.enter, Machine::section).exclusiveWith("machine");
        final Rule check = on($.Matter.check, Machine::section).exclusiveWith("machine");

        final Rule paths = on(
                $.Matter.opened,
                matter -> together(
                        String.class,
                        () -> send($.Matter.enter, new Matter.Work(matter.id(), "a", 2))
                                        .text()
                                + send($.Matter.check, new Matter.Work(matter.id(), "c", 1))
                                        .text(),
                        String.class,
                        () -> {
                            sleep(hours(1));
                            return send($.Matter.check, new Matter.Work(matter.id(), "b", 2))
                                    .text();
                        }));

        final Rule asking = on($.Matter.closed, signal -> send($.Matter.enter, new Matter.Work(signal.id(), "", 1)))
                .exclusiveWith("machine");

        private static Matter.Worked section(Matter.Work wanted) {
            return new Matter.Worked(Samples.section(wanted.text(), wanted.hours()));
        }
    }

    @Test
    void statefulActorsAndAStateMachineHandleTheirEventsOneAfterAnother() {
        rehearse(Machine.class)
                .afterCrashAtEveryStep()
                .when($.Matter.started, signal("1"))
                .when($.Matter.stopped, signal("2"))
                .when($.Matter.started, signal("3"))
                .after(days(1))
                .then(noted(
                        "start 1 begun",
                        "start 1 done",
                        "stop 2 begun",
                        "stop 2 done",
                        "start 3 begun",
                        "start 3 done"));
    }

    @Test
    void safeMessagePassingKeepsCommandsOfDifferentTypesApart() {
        rehearse(Machine.class)
                .afterCrashAtEveryStep()
                .when($.Matter.started, signal("1"))
                .when($.Matter.enter, new Matter.Work(ID, "assign", 2))
                .when($.Matter.check, new Matter.Work(ID, "check", 1))
                .after(days(1))
                .then(noted(
                        "start 1 begun", "start 1 done", "assign begun", "assign done", "check begun", "check done"));
    }

    @Test
    void patterns17And39InterleaveTheCriticalSectionsOfParallelPaths() {
        open(Machine.class, "")
                .after(days(1))
                .then(noted("a begun", "a done", "b begun", "b done", "c begun", "c done"));
    }

    @Test
    void aCommandThatWouldWaitForTheTurnOfItsSenderIsRefused() {
        rehearse(Machine.class).when($.Matter.closed, signal("")).thenFails("KON-2465");
    }

    static final class Careless implements Business {
        final Rule joining = on(
                        $.Matter.added, item -> continueAs($.Matter.collected, new Matter.State(item.id(), "", 0, "")))
                .joiningOpenRun();
        final Rule resumed = on($.Matter.collected, _ -> note("resumed")).when(state -> state.round() == 0);
        final Rule inABranch = on(
                $.Matter.started,
                item -> scope(hours(1), () -> continueAs($.Matter.collected, new Matter.State(item.id(), "", 0, ""))));
        final Rule otherSubject =
                on($.Matter.stopped, _ -> continueAs($.Matter.collected, new Matter.State("other", "", 0, "")));
        final Rule rejected =
                on($.Matter.rejected, item -> continueAs($.Matter.collected, new Matter.State(item.id(), "", 1, "")));
        final Rule withoutRule =
                on($.Matter.closed, item -> continueAs($.Matter.resumed, new Matter.State(item.id(), "", 0, "")));
    }

    @Test
    void aContinuationThatCouldLoseOrRepeatEventsIsRefused() {
        for (var verb :
                List.of($.Matter.added, $.Matter.started, $.Matter.stopped, $.Matter.closed, $.Matter.rejected)) {
            rehearse(Careless.class)
                    .when(verb, signal(""))
                    .thenFails("KON-2470")
                    .then(noted());
        }
    }

    static final class JoiningACommand implements Business {
        final Rule rule = on($.Matter.work, _ -> new Matter.Worked("")).joiningOpenRun();
    }

    static final class ParallelInAGroup implements Business {
        final Rule rule = on($.Matter.added, _ -> {}).exclusiveWith("items").parallel();
    }

    static final class CancellingAWildcard implements Business {
        final Rule rule = on($.everything, _ -> {}).cancelOn($.Matter.cancelled);
    }

    @Test
    void optionsThatCannotWorkAreRefusedWhenTheyAreLoaded() {
        for (var business : List.of(JoiningACommand.class, ParallelInAGroup.class, CancellingAWildcard.class)) {
            assertThatThrownBy(() -> rehearse(business))
                    .isInstanceOfSatisfying(
                            KontorException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("KON-1741"));
        }
    }
}
