package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Lambdas;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that are read, computed and written back: in edition 2, and with {@code db.modify} and {@code tx.get} in both. */
@Tag("slow")
class CheckedWritesTest {
    private static final ScopedValue<Lambdas.Body<Order.Placed>> BODY = ScopedValue.newInstance();

    static final class Desk implements Business {
        private final Lambdas.Body<Order.Placed> body = BODY.get();

        final Rule placed = on($.Order.placed, order -> body.run(order));
        final Rule other = on($.Order.repeated, order -> db.update($.Slot, "debt", $.Slot.number.plus(order.amount())));

        Desk() {
            AllGuarantees.offerTo(placed, other);
        }
    }

    private static Rehearsal story(boolean isNew, Lambdas.Body<Order.Placed> body) {
        return ScopedValue.where(BODY, body)
                .call(() -> AllGuarantees.load(isNew, () -> rehearse(Desk.class)))
                .given($.Slot, new Slot("debt", 0));
    }

    private static List<Order.Placed> payments(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Order.Placed("p" + i, "ann", 1))
                .toList();
    }

    private static long debt(Rehearsed world) {
        return world.entity($.Slot, "debt").number();
    }

    private static void readAndSet(Order.Placed payment) {
        db.update($.Slot, "debt", $.Slot.number.to(db.get($.Slot, "debt").number() + payment.amount()));
    }

    private static void readTwice(Order.Placed payment) {
        long before = db.get($.Slot, "debt").number();
        assertThat(db.list($.Slot)).isNotEmpty();
        db.update($.Slot, "debt", $.Slot.number.to(before + payment.amount()));
    }

    private static void readBeforeATransaction(Order.Placed payment) {
        long before = db.get($.Slot, "debt").number();
        db.atomically(tx -> {
            tx.upsert($.Slot, new Slot(payment.id(), tx.get($.Slot, "debt").number()));
            tx.update($.Slot, "debt", $.Slot.number.to(before + payment.amount()));
        });
    }

    private static void modify(Order.Placed payment) {
        db.modify($.Slot, "debt", slot -> new Slot(slot.id(), slot.number() + payment.amount()));
    }

    private static void transact(Order.Placed payment) {
        db.atomically(tx -> {
            tx.update($.Slot, "debt", $.Slot.number.to(tx.get($.Slot, "debt").number() + payment.amount()));
            tx.upsert($.Slot, new Slot(payment.id(), tx.get($.Slot, "debt").number()));
        });
    }

    static Stream<Arguments> forms() {
        return Stream.of(
                form("a plain write", true, CheckedWritesTest::readAndSet),
                form("a write from the first of two reads", true, CheckedWritesTest::readTwice),
                form("a transaction from an earlier read", true, CheckedWritesTest::readBeforeATransaction),
                form("modify", false, CheckedWritesTest::modify),
                form("tx.get", false, CheckedWritesTest::transact));
    }

    private static Arguments form(String name, boolean isNew, Lambdas.Body<Order.Placed> body) {
        return Arguments.argumentSet(name, isNew, body);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyPaymentCountsInAnyOrder(boolean isNew, Lambdas.Body<Order.Placed> body) {
        story(isNew, body)
                .whenAll($.Order.placed, payments(4))
                .when($.Order.repeated, new Order.Placed("x", "ann", 100))
                .inManyOrders(30)
                .thenNothingFails()
                .then(world -> assertThat(debt(world)).isEqualTo(104));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyPaymentCountsOnceWhereverTheNodeDies(boolean isNew, Lambdas.Body<Order.Placed> body) {
        for (int seed = 0; seed < 5; seed++) {
            story(isNew, body)
                    .whenAll($.Order.placed, payments(30))
                    .withRandomCrashes(seed)
                    .after(minutes(5))
                    .then(world -> assertThat(debt(world)).isEqualTo(30));
        }
    }

    @ParameterizedTest
    @MethodSource("forms")
    void eachContenderComputesAtMostTwice(boolean isNew, Lambdas.Body<Order.Placed> body) {
        var attempts = new AtomicInteger();

        story(isNew, payment -> {
                    attempts.incrementAndGet();
                    body.run(payment);
                })
                .whenAll($.Order.placed, payments(300))
                .then(world -> assertThat(debt(world)).isEqualTo(300));

        assertThat(attempts).hasValueBetween(301, 600);
    }

    @Test
    void inEditionOneAPlainWriteStillOverwrites() {
        story(false, CheckedWritesTest::readAndSet)
                .whenAll($.Order.placed, payments(40))
                .then(world -> assertThat(debt(world)).isLessThan(40));
    }

    @Test
    void twoRunsThatBothMissAnEntityDoNotOverwriteEachOther() {
        story(
                        true,
                        _ -> db.upsert(
                                $.Slot,
                                new Slot(
                                        "new",
                                        db.find($.Slot, "new").map(Slot::number).orElse(0L) + 1)))
                .whenAll($.Order.placed, payments(20))
                .inManyOrders(10)
                .then(world -> assertThat(world.entity($.Slot, "new").number()).isEqualTo(20));
    }

    @Test
    void theRowsOfTwoEachsDoNotOverwriteEachOther() {
        story(true, _ -> each($.Slot, slot -> db.update($.Slot, slot.id(), $.Slot.number.to(slot.number() + 1))))
                .whenAll($.Order.placed, payments(5))
                .inManyOrders(10)
                .thenNothingFails()
                .then(world -> assertThat(debt(world)).isEqualTo(5));
    }

    @Test
    void aWriteAfterAWaitIsRefusedIfItsFieldHasChangedAndNamesTheOtherWriter() {
        story(true, _ -> {
                    long before = db.get($.Slot, "debt").number();
                    sleep(minutes(1));
                    db.update($.Slot, "debt", $.Slot.number.to(before + 1));
                })
                .when($.Order.placed, new Order.Placed("p", "ann", 1))
                .when($.Order.repeated, new Order.Placed("x", "ann", 100))
                .afterCrashAtEveryStep()
                .after(minutes(1))
                .then(world -> {
                    assertThat(debt(world)).isEqualTo(100);
                    assertThat(world.runs("placed").getFirst().error().detail())
                            .contains("'number'", "Desk.other", "db.modify");
                })
                .thenFails("KON-2420");
    }

    @KontorEdition(2)
    static final class Notes implements Business {
        final Rule late = on($.Order.placed, placed -> {
            var order = db.get($.Order, "o");
            sleep(minutes(1));
            db.update($.Order, "o", $.Order.note.to(order.buyer()), $.Order.amount.plus(placed.amount()));
        });
        final Rule early = on(
                $.Order.repeated,
                _ -> db.update(
                        $.Order, "o", $.Order.note.to("early"), $.Order.amount.to(10L), $.Order.buyer.to("bob")));
    }

    @KontorEdition(2)
    static final class Cleaning implements Business {
        final Rule close = on($.Order.placed, placed -> {
            boolean isEmpty = db.get($.Slot, placed.id()).number() == 0;
            sleep(minutes(1));
            if (isEmpty) {
                db.delete($.Slot, placed.id());
            }
        });
        final Rule twice = on($.Tally.hit, hit -> {
            var slot = db.update($.Slot, hit.tally(), $.Slot.number.plus(1L));
            sleep(minutes(1));
            db.update($.Slot, slot.id(), $.Slot.number.to(slot.number() * 2));
        });
        final Rule fill = on($.Order.repeated, order -> db.update($.Slot, order.id(), $.Slot.number.plus(50L)));
    }

    private static Rehearsal cleaning() {
        return rehearse(Cleaning.class).given($.Slot, new Slot("s", 0));
    }

    @Test
    void aDeletionIsRefusedIfAValueThatTheRuleHasReadHasChanged() {
        var order = new Order.Placed("s", "ann", 1);

        cleaning()
                .when($.Order.placed, order)
                .when($.Order.repeated, order)
                .after(minutes(1))
                .thenFails("KON-2420");
        cleaning().when($.Order.placed, order).after(minutes(1)).thenDeletes($.Slot, _ -> true);
    }

    @Test
    void theAnswerToAWriteCountsAsARead() {
        cleaning()
                .when($.Tally.hit, new Tally.Hit("s", "", 1))
                .when($.Order.repeated, new Order.Placed("s", "ann", 1))
                .after(minutes(1))
                .thenFails("KON-2420")
                .then(world -> assertThat(world.entity($.Slot, "s").number()).isEqualTo(51));
    }

    @Test
    void aFieldThatTheRuleDoesNotReadOrDoesNotSetIsNoConflict() {
        rehearse(Notes.class)
                .given($.Order, new Order("o", "ann", 1, Order.State.OPEN, null))
                .when($.Order.placed, new Order.Placed("p", "ann", 1))
                .when($.Order.repeated, new Order.Placed("x", "ann", 1))
                .after(minutes(1))
                .thenUpdates($.Order, new Order("o", "bob", 11, Order.State.OPEN, "ann")::equals);
    }

    @Test
    void aRunsOwnWriteIsNoConflict() {
        story(true, _ -> {
                    var order = db.get($.Order, "o");
                    db.update($.Order, "o", $.Order.amount.plus(5L));
                    step("wait", _ -> {});
                    db.update($.Order, "o", $.Order.amount.to(order.amount() + 1));
                })
                .given($.Order, new Order("o", "ann", 1, Order.State.OPEN, null))
                .when($.Order.placed, new Order.Placed("p", "ann", 1))
                .thenNothingFails()
                .thenUpdates($.Order, order -> order.amount() == 2);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake("KON-2422", _ -> db.modify($.Slot, "debt", _ -> new Slot("other", 1))),
                mistake("KON-2542", _ -> db.modify($.Slot, "debt", _ -> db.get($.Slot, "debt"))),
                mistake("KON-2417", _ -> db.atomically(tx -> tx.get($.Slot, "missing"))));
    }

    private static Arguments mistake(String code, Lambdas.Body<Order.Placed> body) {
        return Arguments.of(code, body);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeChangesNothing(String code, Lambdas.Body<Order.Placed> body) {
        story(false, body).whenAll($.Order.placed, payments(1)).thenFails(code).thenNothingUpdates($.Slot);
    }
}
