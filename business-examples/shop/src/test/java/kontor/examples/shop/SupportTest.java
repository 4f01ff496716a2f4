package kontor.examples.shop;

import static kontor.examples.shop.Shop.ADA;
import static kontor.examples.shop.Shop.BOB;
import static kontor.examples.shop.Shop.item;
import static kontor.examples.shop.Shop.mails;
import static kontor.examples.shop.Shop.open;
import static kontor.examples.shop.Shop.order;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static kontor.testkit.ModelTurn.answers;
import static kontor.testkit.ModelTurn.calls;
import static kontor.testkit.ModelTurn.lists;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Order;
import kontor.examples.vocabulary.Return;
import kontor.examples.vocabulary.Support;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Task;
import kontor.testkit.ModelTurn;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import org.junit.jupiter.api.Test;

/** The support agent, with a scripted model. */
class SupportTest {
    private static Rehearsal asking(String customer, ModelTurn second) {
        return open().given($.Order, order("o-1", Order.Status.SHIPPED, "120.00", item("sku-1", 3)))
                .scripting(lists($.Order, Map.of()), second, answers(new Support.Reply("Done.")))
                .when($.Support.ask, new Support.Ask(customer, "The lamp is broken."));
    }

    private static ModelTurn returns(String amount) {
        return calls($.Return.start, new Return.Start("o-1", money(amount), "broken"));
    }

    /** Returns the results that the model got in a turn. */
    private static String told(Rehearsed world, int turn) {
        return world.calls().stream()
                .filter(call -> call.request().path("turn").asInt() == turn)
                .map(call -> call.request().get("results").toString())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSmallReturnIsStartedAtOnce() {
        asking(ADA.id(), returns("50.00"))
                .thenCreates($.Return, back -> back.amount().compareTo(money("50.00")) == 0)
                .thenNothingCreates($.Task)
                .thenAnswers($.Support.ask, reply -> reply.text().equals("Done."))
                .then(world -> {
                    assertThat(told(world, 2)).contains("TRACK-o-1");
                    assertThat(mails(world)).containsExactly("return-label to ada@example.com");
                    assertThat(world.history($.Return, "support-o-1")
                                    .getFirst()
                                    .cause()
                                    .by())
                            .isEqualTo("agent:support");
                });
    }

    @Test
    void aLargerOneWaitsForApproval() {
        asking(ADA.id(), returns("50.01"))
                .thenNothingCreates($.Return)
                .whenSeeing(
                        $.Task.complete,
                        world -> new Task.Complete(world.list($.Task).getFirst().id(), "approved", null))
                .thenCreates($.Return, back -> back.amount().compareTo(money("50.01")) == 0)
                .thenNothingFails();
    }

    @Test
    void aLargeReturnCannotBeSplitIntoSmallOnes() {
        asking(ADA.id(), returns("40").and(returns("40")).and(returns("40"))).then(world -> {
            assertThat(world.entity($.Order, "o-1").refundable()).isEqualByComparingTo("80");
            assertThat(told(world, 3)).contains("already started a return");
        });
    }

    @Test
    void aReturnThatGetsNoLabelIsNotReportedAsStarted() {
        asking(ADA.id(), returns("40"))
                .answering("shippo", "createReturnLabel", _ -> {
                    throw new KontorException("KON-4312", "no carrier");
                })
                .after(minutes(2))
                .then(world -> assertThat(told(world, 3)).contains("not confirmed"));
    }

    @Test
    void theOrderOfAnotherCustomerIsNeitherSeenNorReturned() {
        asking(BOB.id(), returns("120"))
                .thenNothingSends($.Return.start)
                .thenNothingCreates($.Task)
                .then(world -> {
                    assertThat(told(world, 2)).doesNotContain("o-1");
                    assertThat(told(world, 3)).contains("KON-4133", "the customer has no such order");
                });
    }
}
