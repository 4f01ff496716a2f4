package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.every;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.run.RunRecord;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import kontor.sdk.builtin.CheckoutLink;
import kontor.testkit.words.$;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** Time passes while the node is down. */
class OutageRehearsalTest {
    private static final Instant MORNING = Instant.parse("2026-11-02T09:00:00Z");

    static final class Counting implements Business {
        final Rule all = every("0 0 * * *", () -> db.upsert($.Slot, "all", $.Slot.number.plus(1L)))
                .missed(Missed.ALL);
        final Rule latest = every("0 0 * * *", () -> db.upsert($.Slot, "latest", $.Slot.number.plus(1L)));
        final Rule none = every("0 0 * * *", () -> db.upsert($.Slot, "none", $.Slot.number.plus(1L)))
                .missed(Missed.NONE);
    }

    static final class Sleeping implements Business {
        final Rule hit = on($.Tally.hit, hit -> db.upsert($.Slot, hit.other(), $.Slot.number.to(hit.number())));
        final Rule doze = on($.Tally.dozed, hit -> {
            sleep(hours(hit.number()));
            db.upsert($.Slot, hit.other(), $.Slot.number.to(hit.number()));
        });
    }

    static final class Resetting implements Business {
        final Rule reset = every("0 0 * * *", () -> db.upsert($.Slot, "s", $.Slot.number.to(0L)))
                .missed(Missed.ALL);
    }

    static final class Expecting implements Business {
        final Rule doze = on($.Tally.dozed, hit -> {
            send($.Tally.hit, hit, in(hours(1)));
            long received = next($.Tally.hit, about("a"), hours(2)).isPresent() ? 1 : 0;
            db.upsert($.Slot, "received", $.Slot.number.to(received));
        });
    }

    private static List<Long> counts(Rehearsed world) {
        return world.list($.Slot).stream().map(Slot::number).toList();
    }

    @Test
    void eachScheduleCatchesUpByItsPolicyInEveryOrderAndWhereverTheNodeDies() {
        rehearse(Counting.class)
                .at(MORNING)
                .given($.Slot, new Slot("none", 0))
                .afterOutage(days(3))
                .afterCrashAtEveryStep()
                .inManyOrders(10)
                .then(world -> assertThat(counts(world)).containsExactly(3L, 1L, 0L));
    }

    @Test
    void schedulesGoOnBetweenTwoOutages() {
        rehearse(Counting.class)
                .at(MORNING)
                .afterOutage(days(3))
                .after(days(1))
                .afterOutage(days(2))
                .inManyOrders(10)
                .then(world -> assertThat(counts(world)).containsExactly(6L, 3L, 1L));
    }

    @Test
    void anOverdueTimerFiresWhenTheNodeIsBackAndALaterOneOnTime() {
        rehearse(Sleeping.class)
                .at(MORNING)
                .when($.Tally.dozed, new Tally.Hit("a", "a", 1))
                .when($.Tally.dozed, new Tally.Hit("b", "b", 100))
                .afterOutage(days(3))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(counts(world)).containsExactly(1L))
                .after(days(3))
                .then(world -> assertThat(world.runs("doze"))
                        .map(RunRecord::endedAt)
                        .containsExactly(MORNING.plus(days(3)), MORNING.plus(hours(100))));
    }

    @Test
    void theRaceOfAnOverdueTimerWithACaughtUpTickIsFoundOnlyAfterAnOutage() {
        var ends = new HashSet<List<Long>>();
        race().after(days(1)).inManyOrders(20).then(world -> ends.add(counts(world)));
        assertThat(ends).containsExactly(List.of(0L));

        race().afterOutage(days(1)).inManyOrders(20).then(world -> ends.add(counts(world)));
        assertThat(ends).containsExactlyInAnyOrder(List.of(0L), List.of(1L));
    }

    @Test
    void anOverdueMessageRacesWithTheOverdueTimeoutOfItsWait() {
        var ends = new HashSet<List<Long>>();
        var story = rehearse(Expecting.class).when($.Tally.dozed, new Tally.Hit("a", "a", 1));

        story.afterOutage(days(1)).inManyOrders(20).then(world -> ends.add(counts(world)));

        assertThat(ends).containsExactlyInAnyOrder(List.of(0L), List.of(1L));
    }

    @Test
    void aMessageRacesWithATimerOnlyIfItComesJustBefore() {
        assertThat(endsIfSentBeforeTheTimer(Duration.ofMillis(1))).hasSize(2);
        assertThat(endsIfSentBeforeTheTimer(Duration.ofSeconds(5))).containsExactly(List.of(1L));
    }

    private static Set<List<Long>> endsIfSentBeforeTheTimer(Duration ahead) {
        var ends = new HashSet<List<Long>>();
        race().after(hours(1).minus(ahead))
                .when($.Tally.hit, new Tally.Hit("b", "s", 2))
                .after(hours(1))
                .inManyOrders(30)
                .then(world -> ends.add(counts(world)));
        return ends;
    }

    private static Rehearsal race() {
        return rehearse(Sleeping.class, Resetting.class).at(MORNING).when($.Tally.dozed, new Tally.Hit("a", "s", 1));
    }

    @Test
    void theOverdueWorkOfBuiltInRulesChangesItsOrderToo() {
        var orders = new HashSet<List<String>>();
        rehearse(Sleeping.class)
                .when($.CheckoutLink.request, CheckoutLink.Request.forOrder("o", "ada", money("30")))
                .when($.CheckoutLink.request, CheckoutLink.Request.forOrder("p", "bob", money("30")))
                .afterOutage(days(60))
                .inManyOrders(20)
                .then(world -> orders.add(world.sent($.CheckoutLink.closed).stream()
                        .map(CheckoutLink::id)
                        .toList()));

        assertThat(orders).containsExactlyInAnyOrder(List.of("o", "p"), List.of("p", "o"));
    }

    @Test
    void aDebitSucceedsAtStripeWhileTheNodeIsDown() {
        rehearse(Sleeping.class)
                .when($.CheckoutLink.request, CheckoutLink.Request.forOrder("o", "ada", money("30")))
                .whenPays("o", TestPaymentMethod.DEBIT)
                .then(world -> assertThat(world.charges()).isEmpty())
                .afterOutage(days(6))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(world.charges()).hasSize(1))
                .thenSends($.CheckoutLink.closed, CheckoutLink::isPaid);
    }

    @Test
    void anOutageCannotEndBeforeItBegins() {
        assertThatThrownBy(() -> rehearse(Sleeping.class).afterOutage(hours(1).negated()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
