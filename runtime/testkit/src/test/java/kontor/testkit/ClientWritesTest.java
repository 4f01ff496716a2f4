package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;

/** A story writes entities as a client does. */
class ClientWritesTest {
    private static final Order ORDER = new Order("o", "ann", 5, Order.State.OPEN, "Kiel");

    static final class Watching implements Business {
        final Rule created = on($.Order.created, _ -> db.upsert($.Slot, "created", $.Slot.number.plus(1L)));
        final Rule updated = on($.Order.updated, _ -> db.upsert($.Slot, "updated", $.Slot.number.plus(1L)));
        final Rule deleted = on($.Order.deleted, _ -> db.upsert($.Slot, "deleted", $.Slot.number.plus(1L)));
        final Rule placed = on($.Order.placed, _ -> db.create($.Order, ORDER));
        final Rule hit = on($.Tally.hit, hit -> db.update($.Order, "o", $.Order.amount.to(hit.number())));
    }

    @Test
    void eachWriteTriggersItsRulesOnceInEveryOrderAndWhereverTheNodeDies() {
        rehearse(Watching.class)
                .whenCreated($.Order, ORDER)
                .whenUpdated($.Order, "o", $.Order.amount.plus(2L), $.Order.note.to("Ulm"))
                .afterCrashAtEveryStep()
                .inManyOrders(10)
                .thenCreates($.Order, ORDER::equals)
                .thenUpdates($.Order, order -> order.amount() == 7 && "Ulm".equals(order.note()))
                .whenDeleted($.Order, "o")
                .thenNothingFails()
                .then(world -> assertThat(world.list($.Slot))
                        .containsExactly(new Slot("created", 1), new Slot("deleted", 1), new Slot("updated", 1)));
    }

    @Test
    void aWriteThatIsRefusedFailsTheStory() {
        assertThatThrownBy(() -> rehearse(Watching.class)
                        .given($.Order, ORDER)
                        .whenCreated($.Order, ORDER)
                        .thenNothingFails())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the write of 'o' (message 1 of the story) was refused: KON-");
        assertThatThrownBy(
                        () -> rehearse(Watching.class).whenDeleted($.Order, "o").thenNothingFails())
                .hasMessageContaining("KON-2404");
    }

    @Test
    void twoChangesOfOneFieldAreRefusedAndNotReducedToOne() {
        assertThatThrownBy(() -> rehearse(Watching.class)
                        .whenUpdated($.Order, "o", $.Order.amount.plus(1L), $.Order.amount.plus(2L)))
                .hasMessageContaining("changes a field twice");
    }

    @Test
    void sendingTheEventOfAnEntityNamesTheStepThatCausesIt() {
        assertThatThrownBy(() ->
                        rehearse(Watching.class).when($.Order.created, ORDER).thenNothingFails())
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1424"))
                .hasMessageContaining("whenCreated(noun, entity)");
    }

    @Test
    void aWriteDoesNotOvertakeTheCreationOfItsEntity() {
        rehearse(Watching.class)
                .when($.Order.placed, new Order.Placed("p", "ann", 5))
                .whenUpdated($.Order, "o", $.Order.amount.to(9L))
                .inManyOrders(20)
                .thenUpdates($.Order, order -> order.amount() == 9);
    }

    private static Set<Long> amountsAfter(UnaryOperator<Rehearsal> story) {
        var amounts = new HashSet<Long>();
        story.apply(rehearse(Watching.class).given($.Order, ORDER))
                .inManyOrders(30)
                .then(world -> amounts.add(world.entity($.Order, "o").amount()));
        return amounts;
    }

    @Test
    void aWriteRacesWithEarlierWorkButIsDoneBeforeTheNextMessage() {
        var hit = new Tally.Hit("t", "", 1);

        assertThat(amountsAfter(story -> story.when($.Tally.hit, hit).whenUpdated($.Order, "o", $.Order.amount.to(2L))))
                .containsExactlyInAnyOrder(1L, 2L);
        assertThat(amountsAfter(story ->
                        story.whenUpdated($.Order, "o", $.Order.amount.to(2L)).when($.Tally.hit, hit)))
                .containsExactly(1L);
    }

    @Test
    void aMessageThatSeesTheWorldIsNeverEarlyButTheNextOneCanOvertakeIt() {
        var one = new Tally.Hit("a", "", 1);
        var two = new Tally.Hit("b", "", 2);

        assertThat(amountsAfter(story -> story.when($.Tally.hit, one).whenSeeing($.Tally.hit, _ -> two)))
                .containsExactly(2L);
        assertThat(amountsAfter(story -> story.whenSeeing($.Tally.hit, _ -> two).when($.Tally.hit, one)))
                .containsExactlyInAnyOrder(1L, 2L);
    }
}
