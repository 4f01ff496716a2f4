package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Order.State;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code inManyOrders} finds the races of edition 1, and passes the same rules in edition 2. */
@Tag("slow")
class ManyOrdersTest {
    static final class Shop implements Business {
        final Rule move = on($.Tally.hit, moved -> {
            step("verify", _ -> {});
            db.update($.Order, moved.tally(), $.Order.note.to(moved.other()));
        });

        final Rule pay = on($.Order.placed, payment -> {
            var debt = db.get($.Slot, payment.buyer());
            db.update($.Slot, debt.id(), $.Slot.number.to(debt.number() - payment.amount()));
        });

        final Rule pause = on(
                $.Tally.dozed,
                wish -> db.tryUpdate(
                        $.Order, wish.tally(), where($.Order.state.is(State.OPEN)), $.Order.state.to(State.LATE)));
        final Rule resume = on(
                $.Tally.toggled,
                wish -> db.tryUpdate(
                        $.Order, wish.tally(), where($.Order.state.is(State.LATE)), $.Order.state.to(State.OPEN)));

        final Rule open = on($.Tally.housed, hit -> db.create($.Slot, new Slot(hit.other(), 0)));

        final Rule remind = on($.Order.repeated, order -> {
            for (int i = 0; i < 3; i++) {
                step("remind", _ -> {});
                db.update($.Slot, order.buyer(), $.Slot.number.plus(1L));
                sleep(days(1));
            }
            db.update($.Slot, order.buyer(), $.Slot.number.plus(10L));
        });

        Shop() {
            AllGuarantees.offerTo(move, pay, pause, resume, open, remind);
        }
    }

    private static Rehearsal story(boolean isNew) {
        return AllGuarantees.load(isNew, () -> rehearse(Shop.class))
                .given($.Order, new Order("o", "ann", 1, State.OPEN, "Kiel"))
                .given($.Slot, new Slot("ann", 100));
    }

    private static void movesTwice(Rehearsal story) {
        story.when($.Tally.hit, new Tally.Hit("o", "Bonn", 1))
                .when($.Tally.hit, new Tally.Hit("o", "Ulm", 2))
                .then(world -> assertThat(world.entity($.Order, "o").note()).isEqualTo("Ulm"));
    }

    private static void paysFiveTimes(Rehearsal story) {
        IntStream.range(0, 5).forEach(i -> story.when($.Order.placed, new Order.Placed("p" + i, "ann", 10)));
        story.thenNothingFails().thenUpdates($.Slot, debt -> debt.number() == 50);
    }

    private static void pausesAndResumes(Rehearsal story) {
        story.when($.Tally.dozed, new Tally.Hit("o", "", 1))
                .when($.Tally.toggled, new Tally.Hit("o", "", 2))
                .then(world -> assertThat(world.entity($.Order, "o").state()).isEqualTo(State.OPEN));
    }

    private static List<String> shortestOrder(Consumer<Rehearsal> story) {
        story.accept(story(false));
        story.accept(story(true).inManyOrders());

        var failure = Assertions.catchThrowable(() -> story.accept(story(false).inManyOrders()));

        assertThat(failure).isInstanceOf(AssertionError.class).hasMessageContaining("What happened:");
        return failure.getMessage()
                .lines()
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.substring(4))
                .toList();
    }

    @Test
    void aRetryThatOverwritesANewerValueIsFound() {
        assertThat(shortestOrder(ManyOrdersTest::movesTwice))
                .containsExactly(
                        "message 2 (Tally.hit) arrives before the earlier ones are handled",
                        "step 0 (step verify) of Shop.move for message 1 fails once");
    }

    @Test
    void aLostUpdateIsFound() {
        assertThat(shortestOrder(ManyOrdersTest::paysFiveTimes))
                .hasSizeLessThanOrEqualTo(2)
                .anyMatch(one -> one.contains("(Order.placed) arrives before"));
    }

    @Test
    void aMessageThatOvertakesOneOfAnotherRuleIsFound() {
        assertThat(shortestOrder(ManyOrdersTest::pausesAndResumes))
                .containsExactly(
                        "message 2 (Tally.toggled) arrives before the earlier ones are handled",
                        "step 0 (tryUpdate Order/o) of Shop.pause for message 1 is slow");
    }

    @Test
    void theTimersOfAStoryFireInEveryOrderAlthoughItsStepsAreLate() {
        story(false)
                .when($.Tally.housed, new Tally.Hit("t", "bob", 1))
                .when($.Order.repeated, new Order.Placed("o", "bob", 1))
                .inManyOrders()
                .then(world -> assertThat(world.entity($.Slot, "bob").number()).isOne())
                .after(days(3))
                .then(world -> assertThat(world.entity($.Slot, "bob").number()).isEqualTo(13))
                .thenNothingFails();
    }
}
