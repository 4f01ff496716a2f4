package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.unless;
import static kontor.sdk.Do.user;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.Samples.ID;
import static kontor.testkit.Samples.note;
import static kontor.testkit.Samples.noted;
import static kontor.testkit.Samples.open;
import static kontor.testkit.Samples.sample;
import static kontor.testkit.Samples.signal;
import static kontor.testkit.Samples.work;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Question;
import kontor.sdk.Refusal;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Task;
import kontor.sdk.words.WaitFilter;
import kontor.testkit.words.$;
import kontor.testkit.words.Matter;
import kontor.testkit.words.Slot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code scope} and {@code cancelOn}. */
@Tag("slow")
class CancellationSamplesTest {
    static final class Regions implements Business {
        final Rule region = on($.Matter.opened, matter -> {
                    boolean finished = scope(unless($.Matter.cancelled, about(matter.id())), () -> {
                        work("pick", 1);
                        work("ship", 1);
                    });
                    note("finished " + finished);
                })
                .when(sample("25"));

        final Rule task = on(
                        $.Matter.opened,
                        matter -> note("finished "
                                + scope(
                                        unless($.Matter.cancelled, about(matter.id())),
                                        () -> user.decide(Question.approval("review", "Release it?")))))
                .when(sample("19"));

        final Rule instances = on(
                        $.Matter.opened,
                        matter -> note("finished "
                                + scope(
                                        unless($.Matter.cancelled, about(matter.id())),
                                        () -> all(List.of(1, 9), atOnce(2).keepCompleted(), hours -> {
                                            db.create($.Slot, new Slot("part" + hours, hours));
                                            undo(() -> db.delete($.Slot, "part" + hours));
                                            sleep(hours(hours));
                                        }))))
                .when(sample("26"));

        final Rule timer = on($.Matter.opened, matter -> {
                    if (!scope(hours(2), () -> send($.Matter.work, new Matter.Work(matter.id(), "child", 9)))) {
                        note("fallback");
                    }
                })
                .when(sample("HelloWorkflowTimer"));

        final Rule fastest = on(
                        $.Matter.opened,
                        _ -> note("won "
                                + first(
                                        List.of(1, 9),
                                        String.class,
                                        atOnce(2).keepCompleted(),
                                        hours -> work("greeting " + hours, hours))))
                .when(sample("HelloCancellationScope"))
                .with(Rule.Guarantee.AWAIT_STOPPED_BRANCHES);

        final Rule packets = on(
                        $.Matter.opened,
                        _ -> note("delivered "
                                + all(
                                        List.of(1, 2),
                                        Boolean.class,
                                        atOnce(2).keepCompleted(),
                                        packet -> scope(
                                                unless($.Matter.cancelled, about("p" + packet)),
                                                () -> work("packet " + packet, packet)))))
                .when(sample("packetdelivery"));

        final Rule refusing = on($.Matter.opened, matter -> {
                    try {
                        scope(unless($.Matter.cancelled, about(matter.id())), () -> {
                            work("pick", 1);
                            throw refuse("sold out");
                        });
                    } catch (Refusal refusal) {
                        note(refusal.getMessage());
                    }
                })
                .when(sample("refusing"));

        final Rule late = on($.Matter.opened, matter -> {
                    sleep(hours(1));
                    note("first " + scope(unless($.Matter.cancelled, about(matter.id())), () -> work("first", 1)));
                    note("second " + scope(unless($.Matter.cancelled, about(matter.id())), () -> work("second", 1)));
                    throw refuse("after all");
                })
                .when(sample("late"));

        final Rule working = on($.Matter.work, wanted -> new Matter.Worked(work(wanted.text(), wanted.hours())));
    }

    @Test
    void pattern25CancelsARegionAndReturnsAfterItsCompensations() {
        open(Regions.class, "25")
                .after(minutes(90))
                .when($.Matter.cancelled, signal(""))
                .after(days(1))
                .then(noted("pick done", "ship undone", "pick undone", "finished false"));
    }

    @Test
    void aRegionThatNothingCancelsFinishes() {
        open(Regions.class, "25")
                .after(hours(2))
                .when($.Matter.cancelled, signal(""))
                .then(noted("pick done", "ship done", "finished true"));
    }

    @Test
    void pattern19WithdrawsATask() {
        open(Regions.class, "19")
                .when($.Matter.cancelled, signal(""))
                .then(noted("finished false"))
                .then(world ->
                        assertThat(world.list($.Task)).extracting(Task::state).containsExactly(Task.State.EXPIRED));
    }

    @Test
    void pattern26CancelsTheInstancesOfATask() {
        open(Regions.class, "26")
                .after(hours(2))
                .when($.Matter.cancelled, signal(""))
                .after(days(1))
                .then(noted("finished false"))
                .then(world -> assertThat(world.list($.Slot)).isEmpty());
    }

    @Test
    void helloWorkflowTimerStopsAChildAndWaitsForItsCompensation() {
        open(Regions.class, "HelloWorkflowTimer").after(days(1)).then(noted("child undone", "fallback"));
    }

    @Test
    void helloCancellationScopeWaitsForTheCleanUpOfTheLosers() {
        open(Regions.class, "HelloCancellationScope")
                .after(days(1))
                .then(noted("greeting 1 done", "greeting 9 undone", "won greeting 1"));
    }

    @Test
    void packetDeliveryCancelsOneOfItsParallelPaths() {
        open(Regions.class, "packetdelivery")
                .after(minutes(90))
                .when($.Matter.cancelled, new Matter.Signal("p2", ""))
                .after(days(1))
                .then(noted("packet 1 done", "packet 2 undone", "delivered [true, false]"));
    }

    @Test
    void aScopeThrowsTheRefusalOfItsBodyInsteadOfWaitingForEver() {
        open(Regions.class, "refusing").after(hours(1)).then(noted("pick done", "pick undone", "sold out"));
    }

    @Test
    void anEarlierCancellationKeepsOneBodyFromBeginningAndAFinishedBodyIsUndoneWithItsRun() {
        open(Regions.class, "late")
                .when($.Matter.cancelled, signal(""))
                .after(hours(2))
                .then(noted("first false", "second done", "second true", "second undone"));
    }

    static final class Collecting implements Business {
        final Rule collect = on($.Matter.added, first -> {
                    note("open " + first.text());
                    scope(hours(1), () -> {
                        while (true) {
                            note(next($.Matter.added, about(first.id())).text());
                        }
                    });
                })
                .joiningOpenRun();

        final Rule begin =
                on($.Matter.opened, matter -> continueAs($.Matter.resumed, new Matter.State(matter.id(), "", 0, "")));

        final Rule round = on($.Matter.resumed, state -> {
            scope(
                    hours(1),
                    () -> scope(days(1), () -> {
                        while (true) {
                            note(next(
                                            $.Matter.approved,
                                            about(state.id()),
                                            WaitFilter.keepingOthers(
                                                    one -> !one.text().equals("kept")))
                                    .text());
                        }
                    }));
            if (state.round() < 3) {
                continueAs($.Matter.resumed, new Matter.State(state.id(), "", state.round() + 1, ""));
            }
            note("last " + next($.Matter.approved, about(state.id())).text());
        });
    }

    @Test
    void theEventsThatAStoppedBodyHasHandledStartNoRun() {
        rehearse(Collecting.class)
                .afterCrashAtEveryStep()
                .when($.Matter.added, signal("a"))
                .when($.Matter.added, signal("b"))
                .when($.Matter.added, signal("c"))
                .after(days(1))
                .then(noted("open a", "b", "c"));
    }

    @Test
    void aContinuationReceivesOnlyTheEventThatNestedScopesHaveLeft() {
        var texts = IntStream.range(0, 30).mapToObj(String::valueOf).toList();
        rehearse(Collecting.class)
                .when($.Matter.opened, new Matter.Opened(ID, ""))
                .whenAll($.Matter.approved, texts.stream().map(Samples::signal).toList())
                .after(minutes(90))
                .when($.Matter.approved, signal("kept"))
                .when($.Matter.approved, signal("30"))
                .after(days(1))
                .then(noted(Stream.concat(texts.stream(), Stream.of("30", "last kept"))
                        .toArray(String[]::new)));
    }

    static final class Throwing implements Business {
        final Rule listen = on($.Matter.opened, matter -> {
                    for (int round = 0; round < 3; round++) {
                        try {
                            scope(days(1), () -> handleTwo(matter.id()));
                        } catch (KontorException _) {
                            note("caught");
                        }
                    }
                })
                .retry(Retry.never());

        private static void handleTwo(String id) {
            note(next($.Matter.added, about(id)).text());
            var second = next($.Matter.added, about(id)).text();
            if (second.equals("refused")) {
                throw refuse(second);
            } else if (second.equals("failed")) {
                throw new IllegalStateException(second);
            }
            note(second);
        }
    }

    @Test
    void theEventsOfABodyThatHasThrownAreUsedUp() {
        open(Throwing.class, "")
                .whenAll(
                        $.Matter.added,
                        Stream.of("a", "failed", "b", "refused", "c", "d")
                                .map(Samples::signal)
                                .toList())
                .then(noted("a", "caught", "b", "caught", "c", "d"));
    }

    static final class SlowToUndo implements Business {
        final Rule refusing = on($.Matter.opened, _ -> {
            try {
                note("finished "
                        + scope(hours(1), () -> {
                            undo(() -> sleep(hours(2)));
                            throw refuse("sold out");
                        }));
            } catch (Refusal refusal) {
                note(refusal.getMessage());
            }
        });

        final Rule withRows = on(
                $.Matter.started,
                _ -> note("finished "
                        + scope(
                                hours(1),
                                () -> each($.Slot, slot -> {
                                    undo(() -> {
                                        sleep(hours(1));
                                        note(slot.id() + " released");
                                    });
                                    sleep(hours(slot.number()));
                                }))));

        final Rule failing = on($.Matter.added, wish -> {
                    note(wish.text());
                    undo(() -> db.get($.Slot, "missing"));
                    sleep(days(9));
                })
                .cancelOn($.Matter.added)
                .retry(Retry.never());
    }

    @Test
    void aScopeThrowsIfItsBodyHadRefusedBeforeItWasStopped() {
        open(SlowToUndo.class, "").after(days(1)).then(noted("sold out"));
    }

    @Test
    void aStoppedScopeWaitsForItsOpenRowsAndKeepsThoseThatHaveCompleted() {
        rehearse(SlowToUndo.class)
                .afterCrashAtEveryStep()
                .given($.Slot, new Slot("quick", 0))
                .given($.Slot, new Slot("slow", 9))
                .when($.Matter.started, signal(""))
                .after(days(1))
                .then(noted("slow released", "finished false"));
    }

    @Test
    void aNewRunWaitsForTheOperatorIfTheCompensationHasFailed() {
        rehearse(SlowToUndo.class)
                .afterCrashAtEveryStep()
                .when($.Matter.added, signal("a"))
                .when($.Matter.added, signal("b"))
                .after(days(1))
                .then(noted("a"))
                .thenFails("KON-5107");
    }

    static final class Replacing implements Business {
        final Rule reserve =
                on($.Matter.added, wish -> Samples.section(wish.text(), 9)).cancelOn($.Matter.added);

        final Rule order = on($.Matter.started, wish -> send($.Matter.work, new Matter.Work("stock", wish.text(), 9)))
                .cancelOn($.Matter.started);

        final Rule part = on($.Matter.approved, wish -> scope(days(1), () -> Samples.section(wish.text(), 9)))
                .cancelOn($.Matter.approved);

        final Rule working = on(
                        $.Matter.work, wanted -> new Matter.Worked(Samples.section(wanted.text(), wanted.hours())))
                .parallel();
    }

    @Test
    void aRunThatIsReplacedCompensatesBeforeTheNewOneBegins() {
        for (var verb : List.of($.Matter.added, $.Matter.started, $.Matter.approved)) {
            rehearse(Replacing.class)
                    .afterCrashAtEveryStep()
                    .when(verb, signal("a"))
                    .after(hours(1))
                    .when(verb, signal("b"))
                    .then(noted("a begun", "a undone", "b begun"));
            rehearse(Replacing.class)
                    .when(verb, signal("a"))
                    .after(hours(1))
                    .when(verb, signal("b"))
                    .after(hours(1))
                    .inManyOrders(20)
                    .then(noted("a begun", "a undone", "b begun"));
        }
    }

    static final class Cases implements Business {
        final Rule fulfil = on($.Matter.opened, matter -> {
                    work("reserve", 1);
                    send($.Matter.work, new Matter.Work(matter.id(), "ship", 9));
                    note("shipped");
                })
                .exclusive()
                .cancelOn($.Matter.cancelled)
                .cancelOn($.Matter.deleted)
                .when(sample("20"));

        final Rule failing = on(
                        $.Matter.opened,
                        _ -> step("partner", _ -> {
                            throw new IOException("it is down");
                        }))
                .retry(Retry.never())
                .cancelOn($.Matter.cancelled)
                .when(sample("failing"));

        final Rule working = on($.Matter.work, wanted -> new Matter.Worked(work(wanted.text(), wanted.hours())));
    }

    @Test
    void pattern20CancelsACaseWithItsCommandAndWithTheRunsThatAreQueued() {
        open(Cases.class, "20")
                .when($.Matter.opened, new Matter.Opened(ID, "20"))
                .after(hours(2))
                .when($.Matter.cancelled, signal(""))
                .after(days(1))
                .then(noted("reserve done", "ship undone", "reserve undone"))
                .then(world ->
                        assertThat(world.runs()).extracting(RunRecord::state).containsOnly(RunState.CANCELLED));
    }

    @Test
    void aCancellationConcernsNeitherAnotherSubjectNorALaterRun() {
        rehearse(Cases.class)
                .when($.Matter.cancelled, signal(""))
                .when($.Matter.opened, new Matter.Opened(ID, "20"))
                .when($.Matter.cancelled, new Matter.Signal("other", ""))
                .after(days(1))
                .then(noted("reserve done", "ship done", "shipped"));
    }

    @Test
    void aFailedRunIsCancelledSoThatNobodyRetriesIt() {
        open(Cases.class, "failing")
                .when($.Matter.cancelled, signal(""))
                .then(world -> assertThat(world.runs("failing"))
                        .extracting(RunRecord::state)
                        .containsExactly(RunState.CANCELLED));
    }
}
