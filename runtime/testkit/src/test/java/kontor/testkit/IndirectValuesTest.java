package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.each;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Usage;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally.Hit;
import kontor.testkit.words.Tally.Take;
import kontor.testkit.words.Tally.Taken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In edition 2, a write loses no update if its value is a total of many rows, or if another run has read it. */
class IndirectValuesTest {
    private static void order(Hit hit) {
        db.create($.Order, new Order(hit.tally(), "ann", hit.number(), Order.State.OPEN, null));
    }

    private static long sum() {
        return db.sum($.Order.amount, where($.Order.buyer.is("ann"))).longValue();
    }

    private static void store(long number) {
        db.upsert($.Slot, "s", $.Slot.number.to(number));
    }

    private static List<Hit> hits() {
        return IntStream.range(0, 12).mapToObj(i -> new Hit("t" + i, "", 1)).toList();
    }

    private static Rehearsal expect(Rehearsal rehearsal, long number) {
        return rehearsal.then(
                world -> assertThat(world.entity($.Slot, "s").number()).isEqualTo(number));
    }

    @KontorEdition(2)
    static final class Summing implements Business {
        final Rule ofItself = on(
                $.Tally.hit,
                _ -> store(
                        db.sum($.Slot.number, where($.Slot.number.atLeast(0L))).longValue() + 1));

        final Rule ofOtherRows = on($.Tally.echoed, hit -> {
            order(hit);
            store(sum());
        });

        final Rule withItsRow = on($.Tally.raced, hit -> {
            long count = db.count($.Order);
            db.atomically(tx -> {
                tx.create($.Order, new Order(hit.tally(), "ann", 1, Order.State.OPEN, null));
                tx.upsert($.Slot, "s", $.Slot.number.to(count + 1));
            });
        });

        final Rule afterLookingAtIt = on($.Tally.dozed, hit -> {
            assertThat(db.find($.Slot, "s").map(Slot::id)).isNotEqualTo(Optional.of("other"));
            order(hit);
            assertThat(db.upsert($.Slot, "s", $.Slot.number.to(sum())).number()).isPositive();
        });

        final Rule inATransaction = on($.Tally.gathered, hit -> {
            order(hit);
            long count = db.count($.Order);
            db.atomically(tx -> tx.upsert($.Slot, new Slot("s", count)));
        });
    }

    static Stream<Event<Hit>> summing() {
        return Stream.of($.Tally.hit, $.Tally.echoed, $.Tally.gathered);
    }

    static Stream<Event<Hit>> repeated() {
        return Stream.concat(summing(), Stream.of($.Tally.raced, $.Tally.dozed));
    }

    @ParameterizedTest
    @MethodSource("repeated")
    void aTotalIsComputedAgainIfAnotherRunHasStoredANewerOne(Event<Hit> verb) {
        expect(rehearse(Summing.class).whenAll(verb, hits()).thenNothingFails(), 12);
        expect(
                rehearse(Summing.class)
                        .whenAll(verb, hits().subList(0, 3))
                        .inManyOrders(20)
                        .afterCrashAtEveryStep()
                        .thenNothingFails(),
                3);
    }

    @KontorEdition(2)
    static final class Late implements Business {
        final Rule summed = on($.Tally.hit, _ -> storeLater(sum()));
        final Rule counted = on($.Tally.echoed, _ -> storeLater(db.count($.Order)));
        final Rule listed =
                on($.Tally.gathered, _ -> storeLater(db.list($.Order).size()));
        final Rule streamed = on(
                $.Tally.listened,
                _ -> storeLater(
                        db.list($.Order).stream().mapToLong(Order::amount).sum()));

        final Rule inALoop = on($.Tally.raced, _ -> {
            var total = BigDecimal.ZERO;
            for (var order : db.list($.Order)) {
                total = total.add(BigDecimal.valueOf(order.amount()));
            }
            storeLater(total.longValue());
        });

        final Rule byIncrements = on($.Tally.dozed, _ -> {
            int count = 0;
            for (var order : db.list($.Order)) {
                if (order.amount() > 0) {
                    count++;
                }
            }
            storeLater(count);
        });

        final Rule inAnArray = on($.Tally.postponed, _ -> {
            long[] total = {0};
            db.list($.Order).forEach(order -> total[0] += order.amount());
            storeLater(total[0]);
        });

        final Rule inAnAtomic = on($.Tally.attempted, _ -> {
            var total = new AtomicLong();
            db.list($.Order).forEach(order -> total.addAndGet(order.amount()));
            storeLater(total.get());
        });

        final Rule asking = on(
                $.Tally.regretted,
                _ -> storeLater(send($.Tally.take, new Take("b", 0)).count()));
        final Rule answering = on($.Tally.take, _ -> new Taken(db.count($.Order)));
        final Rule sending = on($.Tally.refused, _ -> send($.Tally.sweep, of(sum())));
        final Rule receiving = on($.Tally.sweep, total -> storeLater(total.number()));

        final Rule inABranch = on(
                $.Tally.wondered,
                _ -> storeLater(all(List.of("s"), Long.class, _ -> sum()).getFirst()));

        final Rule beforeAnotherQuery = on($.Tally.claimed, _ -> {
            long total = sum();
            sleep(minutes(1));
            assertThat(db.count($.Order)).isPositive();
            store(total);
        });

        final Rule newer = on($.Tally.toggled, hit -> {
            order(hit);
            store(sum());
        });
        final Rule removing = on($.Tally.echoedLate, hit -> {
            db.delete($.Order, hit.tally());
            store(sum());
        });
        final Rule onlyOrdering = on($.Tally.housed, IndirectValuesTest::order);

        private static void storeLater(long total) {
            sleep(minutes(1));
            store(total);
        }
    }

    static Stream<Event<Hit>> late() {
        return Stream.concat(
                summing(),
                Stream.of(
                        $.Tally.listened,
                        $.Tally.raced,
                        $.Tally.dozed,
                        $.Tally.wondered,
                        $.Tally.claimed,
                        $.Tally.postponed,
                        $.Tally.attempted,
                        $.Tally.regretted,
                        $.Tally.refused));
    }

    private static Rehearsal counted(Event<Hit> verb) {
        return rehearse(Late.class)
                .when($.Tally.toggled, new Hit("first", "", 1))
                .when(verb, new Hit("a", "", 1))
                .after(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @MethodSource("late")
    void anOutdatedTotalDoesNotOverwriteANewerOne(Event<Hit> verb) {
        expect(counted(verb).when($.Tally.toggled, new Hit("b", "", 1)).after(minutes(1)), 2)
                .thenFails("KON-2420");
    }

    @ParameterizedTest
    @MethodSource("late")
    void aTotalIsStoredIfOnlyItsRowsHaveChanged(Event<Hit> verb) {
        expect(
                        counted(verb)
                                .when($.Tally.housed, new Hit("b", "", 1))
                                .afterCrashAtEveryStep()
                                .after(minutes(1)),
                        1)
                .thenNothingFails();
    }

    @Test
    void anOutdatedTotalDoesNotOverwriteANewerOneThatHasChangedNothing() {
        var rehearsal = rehearse(Late.class)
                .given($.Slot, new Slot("s", 0))
                .when($.Tally.housed, new Hit("b", "", 1))
                .when($.Tally.hit, of(1))
                .when($.Tally.echoedLate, new Hit("b", "", 1));
        expect(rehearsal.after(minutes(1)), 0).thenFails("KON-2420");
    }

    @KontorEdition(2)
    static final class Extremes implements Business {
        final Rule sorted = on(
                $.Tally.hit,
                _ -> Late.storeLater(db.list($.Order, where(), $.Order.amount.descending(), 1)
                        .getFirst()
                        .amount()));

        final Rule compared = on($.Tally.echoed, _ -> {
            long best = 0;
            for (var order : db.list($.Order)) {
                if (order.amount() > best) {
                    best = order.amount();
                }
            }
            Late.storeLater(best);
        });

        final Rule upToNow = on($.Tally.gathered, _ -> Late.storeLater(usagesSoFar()));

        final Rule newer = on($.Tally.toggled, hit -> {
            order(hit);
            use(hit);
        });

        final Rule using = on($.Tally.raced, hit -> {
            step("check", _ -> {});
            use(hit);
        });

        private static void use(Hit hit) {
            db.create($.Usage, new Usage(hit.tally(), "ann", null, now(), 1));
            store(usagesSoFar());
        }

        private static long usagesSoFar() {
            return db.count($.Usage, where($.Usage.timestamp.atMost(now())));
        }
    }

    @ParameterizedTest
    @MethodSource("summing")
    void aMaximumAndACountUpToNowAreTotalsToo(Event<Hit> verb) {
        var rehearsal = rehearse(Extremes.class)
                .when($.Tally.toggled, new Hit("first", "", 1))
                .when(verb, of(1))
                .after(Duration.ofSeconds(1))
                .when($.Tally.toggled, new Hit("b", "", 2));
        expect(rehearsal.after(minutes(1)), 2).thenFails("KON-2420");
    }

    @Test
    void aCountUpToNowIsComputedAgainWithThePresent() {
        expect(
                rehearse(Extremes.class)
                        .whenAll($.Tally.raced, hits().subList(0, 4))
                        .inManyOrders(40)
                        .thenNothingFails(),
                4);
    }

    @KontorEdition(2)
    static final class Numbering implements Business {
        final Rule beforeItsOwnRow = on($.Tally.hit, hit -> {
            long before = db.count($.Order);
            order(hit);
            store(before + 1);
        });
    }

    @KontorEdition(2)
    static final class Innocent implements Business {
        final Rule withAnEffect = on($.Tally.hit, hit -> {
            order(hit);
            long total = sum();
            step("mail", _ -> {});
            store(total);
        });

        final Rule sending = on($.Tally.echoed, hit -> {
            order(new Hit(hit.other(), "", 1));
            send($.Tally.sweep, of(sum()));
        });
        final Rule receiving = on($.Tally.sweep, total -> store(total.number()));

        final Rule inTwoPlaces = on($.Tally.gathered, _ -> {
            db.upsert($.Slot, "total", $.Slot.number.to(sum()));
            sleep(minutes(1));
            store(stored() + 1);
        });

        final Rule reporting = on($.Tally.raced, _ -> {
            long before = stored();
            for (int part = 1; part <= 3; part++) {
                send($.Tally.sweep, of(before + part));
            }
        });

        final Rule beginning = on($.Tally.dozed, _ -> continueAs($.Tally.claimed, of(stored())));
        final Rule continuing = on($.Tally.claimed, hit -> {
            store(hit.number() + 1);
            sleep(minutes(1));
            if (hit.number() < 19) {
                continueAs($.Tally.claimed, of(hit.number() + 1));
            }
        });

        final Rule inAScope = on($.Tally.listened, _ -> {
            if (stored() == 0) {
                scope(minutes(1), () -> store(1));
                store(2);
            }
        });

        final Rule other = on($.Tally.toggled, hit -> {
            order(hit);
            db.update($.Slot, "s", $.Slot.number.plus(hit.number()));
        });
    }

    private static Rehearsal innocent() {
        return rehearse(Innocent.class).given($.Slot, new Slot("s", 0));
    }

    @Test
    void theTotalThatIsUpToDateIsStoredInEveryOrder() {
        expect(innocent().whenAll($.Tally.hit, hits().subList(0, 4)).inManyOrders(30), 4);
    }

    @Test
    void totalsThatAreSentInTheirOrderAreAllStored() {
        var burst = hits().subList(0, 4).stream()
                .map(hit -> new Hit("a", hit.tally(), 1))
                .toList();
        expect(innocent().whenAll($.Tally.echoed, burst).inManyOrders(20).thenNothingFails(), 4);
    }

    @Test
    void aWriteFromANewReadIsNoTotalAlthoughAnotherWriteOfItsFieldIs() {
        expect(
                changed(innocent().when($.Tally.gathered, of(1)))
                        .after(minutes(1))
                        .thenNothingFails(),
                101);
    }

    @Test
    void aWorkflowDoesNotConflictWithItself() {
        expect(innocent().when($.Tally.raced, of(1)).thenNothingFails(), 3);
        expect(innocent().when($.Tally.dozed, of(1)).after(minutes(30)).thenNothingFails(), 20);
        expect(innocent().when($.Tally.listened, of(1)).thenNothingFails(), 2);
    }

    @Test
    void aLongChainDoesNotOverwriteTheChangeOfAnotherRun() {
        expect(changed(innocent().when($.Tally.dozed, of(1)).after(minutes(18))).after(minutes(1)), 119)
                .thenFails("KON-2420");
    }

    @KontorEdition(2)
    static final class Modifying implements Business {
        final Rule fromAnEarlierRead = on($.Tally.hit, _ -> {
            long before = stored();
            sleep(minutes(1));
            db.modify($.Slot, "s", slot -> new Slot(slot.id(), before + 1));
        });

        final Rule throughAnArray = on($.Tally.echoed, _ -> {
            long[] before = {0};
            before[0] += stored();
            sleep(minutes(1));
            assertThat(stored()).isNotNegative();
            store(before[0] + 1);
        });

        final Rule sending = on($.Tally.gathered, _ -> send($.Tally.sweep, of(stored() + 1), in(minutes(1))));
        final Rule receiving =
                on($.Tally.sweep, hit -> db.modify($.Slot, "s", slot -> new Slot(slot.id(), hit.number())));
    }

    @ParameterizedTest
    @MethodSource("summing")
    void theSecondOfTwoEqualResultsIsALostUpdateToo(Event<Hit> verb) {
        rehearse(Modifying.class)
                .given($.Slot, new Slot("s", 0))
                .whenAll(verb, hits().subList(0, 2))
                .after(minutes(1))
                .thenFails("KON-2420");
    }

    @Test
    void aRunThatChangesTheRowsItselfDoesNotConflictWithItsPredecessor() {
        var rehearsal = rehearse(Numbering.class);
        hits().forEach(hit -> rehearsal.when($.Tally.hit, hit));
        expect(rehearsal.thenNothingFails(), 12);
    }

    private static long stored() {
        return db.get($.Slot, "s").number();
    }

    private static Hit of(long number) {
        return new Hit("a", "", number);
    }

    @KontorEdition(2)
    static final class Carrying implements Business {
        final Rule computing = on($.Tally.hit, _ -> send($.Tally.postponed, of(stored() + 1)));
        final Rule relayed = on($.Tally.echoed, _ -> send($.Tally.attempted, of(stored())));
        final Rule relaying = on($.Tally.attempted, hit -> send($.Tally.postponed, of(hit.number() + 1)));

        final Rule inABranch = on($.Tally.gathered, _ -> {
            long number = stored();
            each($.Slot, _ -> send($.Tally.postponed, of(number + 1)));
        });

        final Rule storing = on($.Tally.postponed, hit -> {
            sleep(minutes(1));
            store(hit.number() + 5);
            store(hit.number());
        });

        final Rule asking = on($.Tally.raced, _ -> {
            var taken = send($.Tally.take, new Take("b", 0));
            sleep(minutes(1));
            store(taken.count() + 1);
        });
        final Rule answering = on($.Tally.take, _ -> new Taken(stored()));

        final Rule waiting = on($.Tally.listened, _ -> {
            var hit = next($.Tally.regretted, about("a"));
            sleep(minutes(1));
            store(hit.number() + 1);
        });
        final Rule telling = on($.Tally.listened, _ -> send($.Tally.regretted, of(stored())));

        final Rule withoutTheValue = on($.Tally.dozed, _ -> {
            if (stored() == 0) {
                send($.Tally.postponed, of(1));
            }
        });
        final Rule aboutAnother = on(
                $.Tally.wondered,
                _ -> send($.Tally.postponed, of(db.get($.Slot, "other").number())));
        final Rule nextYear = on($.Tally.claimed, _ -> send($.Tally.postponed, of(stored() + 1), in(days(365))));

        final Rule other = on($.Tally.toggled, hit -> db.update($.Slot, "s", $.Slot.number.plus(hit.number())));
    }

    static Stream<Event<Hit>> carrying() {
        return Stream.concat(summing(), Stream.of($.Tally.raced, $.Tally.listened));
    }

    private static Rehearsal sent(Event<Hit> verb) {
        return rehearse(Carrying.class).given($.Slot, new Slot("s", 0)).when(verb, of(1));
    }

    private static Rehearsal changed(Rehearsal rehearsal) {
        return rehearsal.after(Duration.ofSeconds(1)).when($.Tally.toggled, new Hit("c", "", 100));
    }

    @ParameterizedTest
    @MethodSource("carrying")
    void aValueThatAnotherRunHasReadDoesNotOverwriteALaterChange(Event<Hit> verb) {
        expect(changed(sent(verb)).after(minutes(1)), 100).thenFails("KON-2420");
    }

    @ParameterizedTest
    @MethodSource("carrying")
    void aValueThatAnotherRunHasReadIsStoredIfNobodyHasChangedIt(Event<Hit> verb) {
        expect(sent(verb).afterCrashAtEveryStep().after(minutes(1)), 1).thenNothingFails();
    }

    @Test
    void aMessageThatNamesANewValueOverwritesAnyOther() {
        for (var verb : List.of($.Tally.postponed, $.Tally.dozed)) {
            expect(changed(sent(verb)).after(minutes(1)), 1).thenNothingFails();
        }
        var ofAnother = rehearse(Carrying.class)
                .given($.Slot, new Slot("s", 0))
                .given($.Slot, new Slot("other", 7))
                .when($.Tally.wondered, of(1));
        expect(changed(ofAnother).after(minutes(1)), 7).thenNothingFails();
    }

    @Test
    void aMessageIsCheckedAfterRetentionHasDeletedItsSender() {
        expect(sent($.Tally.claimed).after(days(366)), 1).thenNothingFails();
        expect(changed(sent($.Tally.claimed)).after(days(366)), 100).thenFails("KON-2420");
    }
}
