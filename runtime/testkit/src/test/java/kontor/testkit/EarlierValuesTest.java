package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In edition 2, a write loses no update even if its value is not from the last read of its entity. */
class EarlierValuesTest {
    @KontorEdition(2)
    static final class Outdated implements Business {
        final Rule afterLookingAgain = on($.Tally.hit, hit -> {
            var slot = db.get($.Slot, "s");
            sleep(minutes(1));
            lookAt(slot.id());
            db.update($.Slot, "s", $.Slot.number.to(slot.number() > 1_000 ? 0 : slot.number() + hit.number()));
        });

        final Rule afterAList = on($.Tally.echoed, hit -> {
            long before = db.find($.Slot, "s").map(Slot::number).orElse(0L);
            sleep(minutes(1));
            assertThat(db.list($.Slot)).isNotEmpty();
            db.atomically(tx -> tx.upsert($.Slot, new Slot("s", before + hit.number())));
        });

        final Rule fromABranch = on($.Tally.gathered, hit -> {
            var numbers = all(List.of("s"), Long.class, id -> db.get($.Slot, id).number());
            sleep(minutes(1));
            db.update($.Slot, "s", $.Slot.number.to(numbers.getFirst() + hit.number()));
        });

        final Rule fromAnEvent = on($.Tally.listened, hit -> {
            db.update($.Slot, "s", $.Slot.number.plus(5L));
            var slot = next($.Slot.updated, about("s"));
            sleep(minutes(1));
            lookAt("s");
            increase(slot, hit.number() - 5);
        });

        final Rule inARow = on($.Tally.raced, hit -> {
            var slot = db.get($.Slot, "s");
            sleep(minutes(1));
            each($.Slot, _ -> increase(slot, hit.number()));
        });

        final Rule throughAMap = on($.Tally.dozed, hit -> {
            var numbers = new TreeMap<String, Long>();
            numbers.put("s", db.get($.Slot, "s").number());
            sleep(minutes(1));
            lookAt("s");
            db.update($.Slot, "s", $.Slot.number.to(numbers.get("s") + hit.number()));
        });

        final Rule afterItsOwnAddition = on($.Tally.wondered, hit -> {
            var slot = db.get($.Slot, "s");
            sleep(minutes(1));
            db.update($.Slot, "s", $.Slot.number.plus(5L));
            increase(slot, hit.number());
        });

        final Rule capturedByModify = on($.Tally.claimed, hit -> {
            var slot = db.get($.Slot, "s");
            sleep(minutes(1));
            db.modify($.Slot, "s", current -> new Slot(current.id(), slot.number() + hit.number()));
        });

        final Rule fromItsMessage = on($.Order.created, order -> {
            sleep(minutes(1));
            db.update($.Order, order.id(), $.Order.amount.to(order.amount() + 1));
        });

        final Rule opening = on(
                $.Order.placed, order -> db.create($.Order, new Order(order.id(), "ann", 0, Order.State.OPEN, null)));
        final Rule raising =
                on($.Order.repeated, order -> db.update($.Order, order.id(), $.Order.amount.plus(order.amount())));
        final Rule other = on($.Tally.toggled, hit -> db.update($.Slot, "s", $.Slot.number.plus(hit.number())));
    }

    private static void lookAt(String id) {
        assertThat(db.get($.Slot, id).id()).isEqualTo(id);
    }

    private static void increase(Slot slot, long by) {
        db.upsert($.Slot, new Slot(slot.id(), slot.number() + by));
    }

    static Stream<Event<Hit>> outdated() {
        return Stream.of(
                $.Tally.hit,
                $.Tally.echoed,
                $.Tally.gathered,
                $.Tally.listened,
                $.Tally.raced,
                $.Tally.dozed,
                $.Tally.wondered,
                $.Tally.claimed);
    }

    private static Rehearsal begun(Class<? extends Business> business, Event<Hit> verb) {
        return rehearse(business).given($.Slot, new Slot("s", 0)).when(verb, new Hit("a", "", 1));
    }

    @ParameterizedTest
    @MethodSource("outdated")
    void aWriteFromAnOutdatedValueIsRefused(Event<Hit> verb) {
        begun(Outdated.class, verb)
                .when($.Tally.toggled, new Hit("b", "", 100))
                .after(minutes(1))
                .then(world -> assertThat(world.entity($.Slot, "s").number()).isIn(100L, 105L))
                .thenFails("KON-2420");
    }

    @ParameterizedTest
    @MethodSource("outdated")
    void theSameWriteSucceedsIfNobodyHasChangedTheValue(Event<Hit> verb) {
        begun(Outdated.class, verb)
                .afterCrashAtEveryStep()
                .after(minutes(1))
                .thenNothingFails()
                .then(world -> assertThat(world.entity($.Slot, "s").number()).isEqualTo(1));
    }

    @Test
    void theEntityInTheMessageOfARunCountsAsRead() {
        rehearse(Outdated.class)
                .when($.Order.placed, new Order.Placed("o", "ann", 0))
                .when($.Order.repeated, new Order.Placed("o", "ann", 100))
                .after(minutes(1))
                .thenFails("KON-2420")
                .then(world -> assertThat(world.entity($.Order, "o").amount()).isEqualTo(100));
    }

    @KontorEdition(2)
    static final class Renewed implements Business {
        final Rule readingAgain = on($.Tally.hit, hit -> {
            var before = db.get($.Slot, "s");
            sleep(minutes(1));
            var slot = db.get($.Slot, before.id());
            db.upsert($.Slot, new Slot(before.id(), slot.number() + hit.number()));
        });

        final Rule polling = on($.Tally.echoed, hit -> {
            var slot = db.get($.Slot, "s");
            while (slot.number() == 0) {
                sleep(minutes(1));
                slot = db.get($.Slot, "s");
            }
            increase(slot, hit.number());
        });

        final Rule twoEntities = on($.Tally.gathered, hit -> {
            db.upsert($.Slot, new Slot("t", db.get($.Slot, "s").number()));
            sleep(minutes(1));
            var slot = db.get($.Slot, "s");
            increase(db.get($.Slot, "t"), 7);
            increase(slot, hit.number());
        });

        final Rule besideAnEarlierValue = on($.Tally.dozed, hit -> {
            var before = db.get($.Slot, "s");
            sleep(minutes(1));
            db.update(
                    $.Slot, "s", $.Slot.number.to(db.get($.Slot, "s").number() + before.number() / 10 + hit.number()));
        });

        final Rule newValueOfABranch = on($.Tally.raced, hit -> {
            sleep(minutes(1));
            all(List.of("s"), Slot.class, id -> new Slot(id, db.get($.Slot, id).number() + hit.number()))
                    .forEach(slot -> db.upsert($.Slot, slot));
        });

        final Rule other = on($.Tally.toggled, hit -> db.update($.Slot, "s", $.Slot.number.plus(hit.number())));
    }

    static Stream<Event<Hit>> renewed() {
        return Stream.of($.Tally.hit, $.Tally.echoed, $.Tally.gathered, $.Tally.raced, $.Tally.dozed);
    }

    @ParameterizedTest
    @MethodSource("renewed")
    void aWriteFromANewReadIsNoConflict(Event<Hit> verb) {
        begun(Renewed.class, verb)
                .when($.Tally.toggled, new Hit("b", "", 100))
                .after(minutes(1))
                .thenNothingFails()
                .then(world -> assertThat(world.entity($.Slot, "s").number()).isEqualTo(101));
    }

    @KontorEdition(2)
    static final class Absent implements Business {
        final Rule fromAList = on($.Tally.hit, _ -> {
            long before = db.list($.Slot).stream().mapToLong(Slot::number).sum();
            sleep(minutes(1));
            db.upsert($.Slot, new Slot("s", before + 1));
        });

        final Rule afterLookingAgain = on($.Tally.echoed, _ -> {
            long before = numberOrZero("s");
            sleep(minutes(1));
            assertThat(numberOrZero("s")).isNotNegative();
            db.upsert($.Slot, new Slot("s", before + 1));
        });

        final Rule fromABranch = on($.Tally.gathered, _ -> {
            long before = all(List.of("s"), Long.class, Absent::numberOrZero).getFirst();
            sleep(minutes(1));
            db.upsert($.Slot, new Slot("s", before + 1));
        });

        final Rule other = on($.Tally.toggled, hit -> db.create($.Slot, new Slot("s", hit.number())));

        private static long numberOrZero(String id) {
            return db.find($.Slot, id).map(Slot::number).orElse(0L);
        }
    }

    @Test
    void anEntityThatWasCreatedAfterTheRunHadMissedItIsNotOverwritten() {
        for (var verb : List.of($.Tally.hit, $.Tally.echoed, $.Tally.gathered)) {
            rehearse(Absent.class)
                    .when(verb, new Hit("a", "", 1))
                    .after(minutes(1))
                    .thenCreates($.Slot, new Slot("s", 1)::equals);
            rehearse(Absent.class)
                    .when(verb, new Hit("a", "", 1))
                    .after(Duration.ofSeconds(1))
                    .when($.Tally.toggled, new Hit("b", "", 100))
                    .after(minutes(1))
                    .thenFails("KON-2420")
                    .thenNothingUpdates($.Slot);
        }
    }

    @KontorEdition(2)
    static final class Counting implements Business {
        final Rule underACondition = on(
                $.Tally.hit,
                _ -> db.tryUpdate(
                        $.Order,
                        "o",
                        where($.Order.buyer.is("ann")),
                        $.Order.amount.to(db.get($.Order, "o").amount() + 1)));

        final Rule inATransaction = on($.Tally.echoed, _ -> {
            long before = db.get($.Order, "o").amount();
            db.atomically(tx -> {
                tx.require($.Order, "o", where($.Order.buyer.is("ann")));
                tx.update($.Order, "o", $.Order.amount.to(before + 1));
            });
        });

        final Rule fromAList = on($.Tally.gathered, _ -> {
            long before = db.list($.Slot).stream().mapToLong(Slot::number).sum();
            db.upsert($.Slot, new Slot("new", before + 1));
        });

        final Rule fromAListInATransaction = on($.Tally.listened, _ -> {
            long before = db.list($.Slot).stream().mapToLong(Slot::number).sum();
            db.atomically(tx -> tx.upsert($.Slot, new Slot("new", before + 1)));
        });

        final Rule copying = on(
                $.Tally.raced,
                _ -> db.upsert(
                        $.Slot,
                        new Slot(
                                "copy",
                                db.list($.Slot, where($.Slot.number.is(7L)))
                                        .getFirst()
                                        .number())));
    }

    private static List<Hit> hits() {
        return IntStream.range(0, 20).mapToObj(i -> new Hit("t" + i, "", 1)).toList();
    }

    @Test
    void aConditionOnOtherFieldsDoesNotExemptAComputedValue() {
        rehearse(Counting.class)
                .given($.Order, new Order("o", "ann", 0, Order.State.OPEN, null))
                .whenAll($.Tally.hit, hits())
                .whenAll($.Tally.echoed, hits())
                .thenNothingFails()
                .then(world -> assertThat(world.entity($.Order, "o").amount()).isEqualTo(40));
    }

    @Test
    void runsThatAllMissAnEntityInAListDoNotOverwriteEachOther() {
        for (var verb : List.of($.Tally.gathered, $.Tally.listened)) {
            rehearse(Counting.class)
                    .whenAll(verb, hits())
                    .thenNothingFails()
                    .then(world ->
                            assertThat(world.entity($.Slot, "new").number()).isEqualTo(20));
        }
    }

    @Test
    void anEntityThatOnlyFailsToMatchTheListIsWritten() {
        rehearse(Counting.class)
                .given($.Slot, new Slot("original", 7))
                .given($.Slot, new Slot("copy", 1))
                .when($.Tally.raced, new Hit("t", "", 1))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> assertThat(world.entity($.Slot, "copy").number()).isEqualTo(7));
    }
}
