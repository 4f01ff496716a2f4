package kontor.testkit;

import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.kernel.run.RunState.FAILED;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withCrashAtEveryStep;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Guest.Seat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forgetting one person costs the others in a batch, behind a debounce or in an {@code each} nothing. */
@Tag("when-testkit-changes")
class FlowForgettingTest {
    private static final Retry PATIENT = new Retry(9, minutes(5), minutes(5));
    private static final List<String> GUESTS = List.of("ann", "bob", "cyd");

    static List<String> names(List<Seat> seats) {
        return seats.stream().map(Seat::name).toList();
    }

    static final class Lists implements Business {
        final Rule whole = onBatch($.Guest.seated, all -> tell(names(all)))
                .batch(3, minutes(1))
                .retry(PATIENT);
        final Rule oneByOne = onBatch($.Guest.served, all -> all.forEach(one -> tell(one.name())))
                .batch(3, minutes(1))
                .retry(PATIENT);
        final Rule twice = onBatch($.Guest.moved, all -> {
                    tell("first " + names(all));
                    sleep(minutes(10));
                    tell("second " + names(all));
                })
                .batch(3, minutes(1));
    }

    private static void seat(FlowStage stage, Event<Seat> verb) {
        GUESTS.forEach(guest -> stage.send(guest, verb, new Seat(guest, "Name-" + guest, "t")));
        stage.after(minutes(2));
    }

    private static List<String> without(String guest) {
        return GUESTS.stream()
                .filter(one -> !one.equals(guest))
                .map(one -> "Name-" + one)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void aBatchThatWaitsForItsRetryGoesOnWithoutThePerson(String guest) {
        withCrashAtEveryStep(Lists.class, stage -> {
            stage.downFor = "";
            seat(stage, $.Guest.seated);
            stage.forget(guest);
            stage.after(minutes(6));
            stage.downFor = null;
            stage.after(minutes(6));
            assertThat(stage.accepted).containsExactly(without(guest).toString());
            assertThat(stage.states("ann", "cyd")).containsOnly(COMPLETED);
            assertThat(stage.run("bob").endedWithItsPerson()).isEqualTo(guest.equals("bob"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void whatABatchHasDoneForTheOthersIsNeitherRepeatedNorLeftOut(String guest) {
        withCrashAtEveryStep(Lists.class, stage -> {
            stage.downFor = "bob";
            seat(stage, $.Guest.served);
            stage.forget(guest);
            stage.downFor = null;
            stage.after(minutes(6));
            assertThat(stage.accepted).containsAll(without(guest)).doesNotHaveDuplicates();
        });
    }

    @Test
    void aBatchThatSleepsGoesOnBehindItsSleep() {
        withCrashAtEveryStep(Lists.class, stage -> {
            seat(stage, $.Guest.moved);
            stage.forget("bob");
            stage.after(minutes(9));
            assertThat(stage.accepted)
                    .containsExactly("first [Name-ann, Name-bob, Name-cyd]", "second [Name-ann, Name-cyd]");
        });
    }

    @Test
    void aBatchCanLoseOnePersonAfterAnother() {
        withCrashAtEveryStep(Lists.class, stage -> {
            stage.downFor = "cyd";
            seat(stage, $.Guest.served);
            stage.forget("ann");
            stage.after(minutes(6));
            stage.forget("cyd");
            stage.after(minutes(6));
            assertThat(stage.accepted).containsExactly("Name-ann", "Name-bob");
            assertThat(stage.states("bob")).containsExactly(COMPLETED);
        });
    }

    static final class Counting implements Business {
        final Rule counted = onBatch($.Guest.seated, all -> {
                    tell("we are " + all.size());
                    tell(names(all));
                })
                .batch(3, minutes(1))
                .retry(PATIENT);
    }

    @Test
    void aBatchThatCannotTellWhatItHasDoneAsksAnOperator() {
        withCrashAtEveryStep(Counting.class, stage -> {
            stage.downFor = "Name";
            seat(stage, $.Guest.seated);
            stage.forget("bob");
            stage.downFor = null;
            stage.after(minutes(6));
            assertThat(stage.states("ann")).containsExactly(FAILED);
            assertThat(stage.run("ann").error().code()).isEqualTo("KON-5302");

            stage.operate("ann", Operation.RETRY);
            assertThat(stage.accepted).containsExactly("we are 3", "we are 2", "[Name-ann, Name-cyd]");
        });
    }

    static final class Querying implements Business {
        final Rule counted = onBatch($.Guest.seated, all -> {
                    var ids = all.stream().map(Seat::id).toList();
                    var known = db.count($.Tally, where($.Tally.id.in(ids)));
                    for (var seat : all) {
                        if (known == 0) {
                            db.upsert($.Tally, seat.id(), $.Tally.hits.to(1L));
                        } else {
                            tell(db.update($.Tally, seat.id(), $.Tally.hits.plus(1L))
                                    .hits());
                        }
                    }
                    sleep(minutes(10));
                })
                .batch(3, minutes(1));
    }

    @Test
    void aBatchWhoseQueryNowFindsItsOwnWriteDoesNotWriteAgainUnasked() {
        FlowStage.withoutCrash(Querying.class, stage -> {
            seat(stage, $.Guest.seated);
            stage.forget("bob");
            stage.after(minutes(10));
            assertThat(stage.accepted).isEmpty();
            assertThat(stage.run("ann").error().code()).isEqualTo("KON-5302");
        });
    }

    static final class Undoing implements Business {
        final Rule undone = onBatch($.Guest.seated, all -> {
                    undo(() -> tell("undone"));
                    tell(names(all));
                })
                .batch(3, minutes(1))
                .retry(Retry.never());
    }

    @Test
    void aBatchThatWasUndoneIsRetriedWithAllItsMessages() {
        withCrashAtEveryStep(Undoing.class, stage -> {
            stage.downFor = "Name";
            seat(stage, $.Guest.seated);
            stage.forget("bob");
            stage.downFor = null;
            stage.operate("ann", Operation.RETRY);
            assertThat(stage.accepted).containsExactly("undone", "[Name-ann, Name-cyd]");
        });
    }

    static final class Debounced implements Business {
        final Rule moved = on($.Guest.moved, seat -> tell(seat.name()))
                .debounce(minutes(1), Seat::table)
                .retry(PATIENT);
        final Rule slow = on($.Guest.served, seat -> {
                    sleep(minutes(5));
                    tell(seat.name());
                })
                .debounce(minutes(1), Seat::table);
    }

    @Test
    void theLastEditOfSomebodyElseArrivesBeforeANewerOne() {
        withCrashAtEveryStep(Debounced.class, stage -> {
            stage.downFor = "";
            seat(stage, $.Guest.moved);
            stage.send("dan", $.Guest.moved, new Seat("dan", "Name-dan", "t"));
            stage.forget("cyd");
            stage.forget("bob");
            stage.downFor = null;
            stage.after(minutes(6));
            assertThat(stage.accepted).containsExactly("Name-ann", "Name-dan");
        });
    }

    @Test
    void soItDoesWhenTheForgottenRunHasSlept() {
        withCrashAtEveryStep(Debounced.class, stage -> {
            seat(stage, $.Guest.served);
            stage.forget("cyd");
            stage.after(minutes(11));
            assertThat(stage.accepted).containsExactly("Name-bob");
            assertThat(stage.states("ann", "bob")).containsOnly(COMPLETED);
        });
    }

    static final class Overtaken implements Business {
        final Rule slow = on($.Guest.served, seat -> {
                    if (seat.id().equals("cyd")) {
                        sleep(minutes(10));
                    }
                    tell(seat.name());
                })
                .debounce(minutes(1), Seat::table);
    }

    @Test
    void butNeverAfterANewerOneThatHasOvertakenTheSleeper() {
        withCrashAtEveryStep(Overtaken.class, stage -> {
            seat(stage, $.Guest.served);
            stage.send("dan", $.Guest.served, new Seat("dan", "Name-dan", "t"));
            stage.after(minutes(2));
            stage.forget("cyd");
            stage.after(minutes(20));
            assertThat(stage.accepted).containsExactly("Name-dan");
            assertThat(stage.states("ann", "bob")).containsOnly(COMPLETED);
        });
    }

    @Test
    void aSupersededRunNamesTheLateMessageThatWasExecutedForIt() {
        FlowStage.withoutCrash(Debounced.class, stage -> {
            stage.send("ann", $.Guest.moved, new Seat("ann", "Name-ann", "t"));
            stage.losesEnvelopes = true;
            stage.send("bob", $.Guest.moved, new Seat("bob", "Name-bob", "t"));
            stage.after(Duration.ofMillis(100));
            stage.losesEnvelopes = false;
            stage.send("cyd", $.Guest.moved, new Seat("cyd", "Name-cyd", "t"));
            stage.forget("cyd");
            stage.after(minutes(2));
            assertThat(stage.accepted).containsExactly("Name-bob");
            assertThat(stage.run("ann").result().get("supersededBy").asText())
                    .isEqualTo(stage.run("bob").id());
        });
    }

    static final class Rows implements Business {
        final Rule seated = on($.Guest.seated, seat -> db.create($.Guest, new Guest(seat.id(), seat.name(), 0)));
        final Rule all = on(
                $.Guest.stays,
                _ -> each($.Guest, guest -> {
                    sleep(minutes(guest.id().equals("bob") ? 5 : 10));
                    tell(guest.name());
                }));
    }

    @Test
    void theRowOfAForgottenPersonDoesNotFailItsEach() {
        withCrashAtEveryStep(Rows.class, stage -> {
            seat(stage, $.Guest.seated);
            stage.send("all", $.Guest.stays, new Guest.Stay("ann"));
            stage.forget("bob");
            stage.after(minutes(11));
            assertThat(stage.accepted).containsExactlyInAnyOrderElementsOf(without("bob"));
            assertThat(stage.states("all")).containsExactly(COMPLETED);
        });
    }
}
