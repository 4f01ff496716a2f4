package kontor.testkit;

import static kontor.kernel.run.RunState.COMPLETED;
import static kontor.sdk.Do.*;
import static kontor.testkit.FlowStage.tell;
import static kontor.testkit.FlowStage.withoutCrash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest.Seat;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch that loses a message does nothing twice because an earlier step was refused, or now has another answer. */
@Tag("when-testkit-changes")
class FlowBatchRefusalsTest {
    enum Loss {
        ERASURE,
        CANCELLATION
    }

    static final class Counting implements Business {
        final Rule guarded = forEachGuest($.Guest.seated, id -> {
            db.upsert($.Tally, id, $.Tally.kept.to(1L));
            db.tryUpdate($.Tally, id, where($.Tally.kept.is(0L)), $.Tally.hits.plus(1L));
            db.tryUpdate($.Tally, id, where($.Tally.kept.is(1L)), $.Tally.hits.plus(1L));
        });
        final Rule writing = forEachGuest($.Guest.moved, id -> {
            if (db.tryUpdate($.Tally, id, where($.Tally.kept.is(0L)), $.Tally.hits.plus(1L))
                    .isEmpty()) {
                db.upsert($.Tally, id, $.Tally.hits.to(1L));
            }
        });
        final Rule reading = forEachGuest($.Guest.served, id -> {
            try {
                db.update($.Tally, id, $.Tally.hits.to(db.get($.Tally, id).hits() + 1));
            } catch (KontorException missing) {
                db.upsert($.Tally, id, $.Tally.hits.to(1L));
            }
        });
        final Rule report =
                on($.Tally.hit, hit -> tell(db.get($.Tally, hit.tally()).hits()));
    }

    static Rule forEachGuest(Event<Seat> verb, Consumer<String> work) {
        return onBatch(verb, all -> {
                    all.forEach(seat -> work.accept(seat.id()));
                    sleep(minutes(10));
                    sleep(minutes(10));
                })
                .batch(4, minutes(1));
    }

    private static void seat(FlowStage stage, Event<Seat> verb, String... guests) {
        List.of(guests).forEach(guest -> stage.send(guest, verb, new Seat(guest, "Name-" + guest, "t")));
    }

    private static void lose(FlowStage stage, String guest, Loss loss) {
        switch (loss) {
            case ERASURE -> stage.forget(guest);
            case CANCELLATION -> stage.operate(guest, Operation.CANCEL);
        }
        stage.after(minutes(15));
    }

    private static void countsOnce(Event<Seat> verb, Loss loss) {
        withoutCrash(Counting.class, stage -> {
            seat(stage, verb, "ann", "bob", "cyd", "dan");
            for (var guest : List.of("cyd", "ann")) {
                lose(stage, guest, loss);
            }
            List.of("bob", "dan").forEach(guest -> stage.send("report-" + guest, $.Tally.hit, new Hit(guest, "-", 0)));

            assertThat(stage.accepted).containsExactly("1", "1");
            assertThat(stage.states("bob", "dan")).containsOnly(COMPLETED);
        });
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aRefusedWriteIsNotTakenForTheNextOne(Loss loss) {
        countsOnce($.Guest.seated, loss);
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aWriteStaysRefusedOnceItsAlternativeIsDone(Loss loss) {
        countsOnce($.Guest.moved, loss);
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aReadStaysRefusedOnceItsAlternativeIsDone(Loss loss) {
        countsOnce($.Guest.served, loss);
    }

    static final class Greeting implements Business {
        final Rule greeted = onBatch($.Guest.seated, all -> {
                    var ids = all.stream().map(Seat::id).toList();
                    if (db.count($.Tally, where($.Tally.id.in(ids))) == 0) {
                        ids.forEach(id -> db.upsert($.Tally, id, $.Tally.hits.to(1L)));
                    } else {
                        tell("a discount for returning guests");
                    }
                    sleep(minutes(10));
                })
                .batch(3, minutes(1));
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void aQueryThatNowFindsTheBatchsOwnWritesCausesNoOtherEffect(Loss loss) {
        withoutCrash(Greeting.class, stage -> {
            seat(stage, $.Guest.seated, "ann", "bob", "cyd");
            lose(stage, "bob", loss);

            assertThat(stage.accepted).isEmpty();
            assertThat(stage.run("ann").error().code()).isEqualTo("KON-5302");
        });
    }

    static final class Listing implements Business {
        final Rule listed = onBatch($.Guest.seated, all -> {
                    try {
                        tell(all.stream().map(Seat::id).toList());
                    } catch (KontorException refused) {
                        all.forEach(seat -> db.upsert($.Tally, seat.id(), $.Tally.late.plus(1L)));
                    }
                    sleep(minutes(10));
                })
                .batch(3, minutes(1));
    }

    @Test
    void aRefusedListWhoseAlternativeIsDoneIsSentAgainOnlyByAnOperator() {
        withoutCrash(Listing.class, stage -> {
            seat(stage, $.Guest.seated, "ann", "bad", "cyd");
            stage.operate("bad", Operation.CANCEL);
            stage.after(minutes(15));
            assertThat(stage.accepted).isEmpty();
            assertThat(stage.run("ann").error().code()).isEqualTo("KON-5302");

            stage.operate("ann", Operation.RETRY);
            assertThat(stage.accepted).containsExactly("[ann, cyd]");
        });
    }
}
