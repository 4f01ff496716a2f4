package kontor.examples.shop;

import static kontor.examples.shop.Shop.ADA;
import static kontor.examples.shop.Shop.cart;
import static kontor.examples.shop.Shop.item;
import static kontor.examples.shop.Shop.mails;
import static kontor.examples.shop.Shop.open;
import static kontor.examples.shop.Shop.product;
import static kontor.examples.vocabulary.Order.Status.CANCELLED;
import static kontor.examples.vocabulary.Order.Status.PENDING;
import static kontor.examples.vocabulary.Order.Status.SHIPPED;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.money;
import static kontor.testkit.TestPaymentMethod.CARD;
import static kontor.testkit.TestPaymentMethod.DEBIT;
import static kontor.testkit.TestPaymentMethod.DECLINED_CARD;
import static kontor.testkit.TestPaymentMethod.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Cart;
import kontor.examples.vocabulary.Inventory.Reserve;
import kontor.examples.vocabulary.Order;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Payment;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestPaymentMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Customers whose saved card does not simply pay. */
class PayingTest {
    private static final Cart.Checkout CART = cart("o-1", "29.90", item("sku-1", 1));
    private static final Order.Cancel CANCEL = new Order.Cancel("o-1");

    private static Rehearsal shop(TestPaymentMethod saved) {
        return open().given($.Product, product("sku-1", 40)).givenPaymentMethod(ADA.id(), saved);
    }

    private static Rehearsal ordered(TestPaymentMethod saved) {
        return shop(saved).whenAll($.Cart.checkout, List.of(CART, CART));
    }

    private static Consumer<Rehearsed> ends(Order.Status status, String... kept) {
        return world -> {
            assertThat(world.entity($.Order, "o-1").status()).isEqualTo(status);
            assertThat(world.entity($.Order, "o-1").paymentUrl()).isNull();
            assertThat(world.charges()).map(charge -> charge.kept().toString()).containsExactly(kept);
            assertThat(world.deliveries()).noneMatch(mail -> mail.body().contains("KON-"));
        };
    }

    @ParameterizedTest
    @CsvSource({"NONE", "SECURE_CARD", "EXPIRED_CARD"})
    void theOrderWaitsAndItsCustomerIsMailedTheLinkOnce(TestPaymentMethod saved) {
        ordered(saved)
                .then(world -> {
                    assertThat(world.entity($.Order, "o-1").status()).isEqualTo(PENDING);
                    assertThat(mails(world)).containsExactly("order-payment to ada@example.com");
                    assertThat(world.deliveries().getFirst().body())
                            .contains(world.entity($.CheckoutLink, "o-1").url());
                })
                .whenPays("o-1", CARD)
                .thenNothingFails()
                .then(ends(SHIPPED, "29.90"));
    }

    @ParameterizedTest
    @CsvSource({"DEBIT", "NONE"})
    void aDebitIsAwaitedBeyondTheEndOfTheLink(TestPaymentMethod saved) {
        ordered(saved)
                .whenPays("o-1", DEBIT)
                .after(days(2))
                .then(ends(PENDING))
                .after(days(5))
                .thenNothingFails()
                .then(ends(SHIPPED, "29.90"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, NONE, in time", "NONE, FAILING_DEBIT, your bank", "FAILING_DEBIT, NONE, your bank"})
    void anExpiredOrFailedLinkCancelsTheOrder(TestPaymentMethod saved, TestPaymentMethod typed, String reason) {
        ordered(saved)
                .whenPays("o-1", typed)
                .after(days(7))
                .thenNothingFails()
                .then(ends(CANCELLED))
                .then(world -> {
                    assertThat(world.entity($.Order, "o-1").reason()).contains(reason);
                    assertThat(mails(world)).containsOnlyOnce("order-cancelled to ada@example.com");
                });
    }

    @Test
    void aDeclinedCustomerReplacesTheCardWithTheNextOrder() {
        ordered(DECLINED_CARD)
                .whenPays("o-1", CARD)
                .when($.Cart.checkout, cart("o-2", "20", item("sku-1", 1)))
                .whenPays("o-2", CARD)
                .when($.Cart.checkout, cart("o-3", "30", item("sku-1", 1)))
                .thenNothingFails()
                .then(ends(CANCELLED, "20.00", "30.00"));
    }

    @Test
    void aCancelledOrderCannotBePaidInATabThatIsStillOpen() {
        ordered(NONE)
                .whenCustomers(ada -> ada.open("o-1"))
                .whenAll($.Order.cancel, List.of(CANCEL, CANCEL))
                .whenCustomers(ada -> ada.submit("o-1", CARD))
                .thenNothingFails()
                .then(ends(CANCELLED));
    }

    @ParameterizedTest
    @CsvSource({"CARD", "DEBIT"})
    void moneyThatCrossesACancellationIsRefunded(TestPaymentMethod typed) {
        ordered(NONE)
                .whenCustomers(ada -> ada.open("o-1"))
                .whenCustomers(ada -> ada.submit("o-1", typed))
                .when($.Order.cancel, CANCEL)
                .after(days(7))
                .thenNothingFails()
                .thenNothingUpdates($.Product)
                .then(ends(CANCELLED, "0.00"));
    }

    @Test
    void aShippedOrderCannotBeCancelled() {
        ordered(CARD)
                .when($.Order.cancel, CANCEL)
                .thenFails("KON-2500 the order o-1 is already paid")
                .then(ends(SHIPPED, "29.90"));
    }

    @Test
    void anOrderWhoseStockHasGoneMeanwhileIsRefunded() {
        ordered(NONE)
                .when($.Inventory.reserve, new Reserve("sku-1", 40, "other"))
                .whenPays("o-1", CARD)
                .then(ends(CANCELLED, "0.00"));
    }

    @Test
    void anAmountThatStripeRefusesCancelsTheOrder() {
        shop(NONE).when($.Cart.checkout, cart("o-1", "0.30", item("sku-1", 1))).then(ends(CANCELLED));
    }

    @Test
    void anInternalErrorOfAPlainChargeIsNotMailed() {
        shop(NONE)
                .given($.Order, Order.of(CART))
                .when($.Payment.process, new Payment.Process("o-1", ADA.id(), CART.total()))
                .then(ends(CANCELLED));
    }

    @Test
    void thePaymentsOfOtherBusinessesAreLeftAlone() {
        shop(NONE)
                .whenAll(
                        $.CheckoutLink.request,
                        List.of(Request.forOrder("paid", "x", money("5")), Request.forOrder("late", "x", money("5"))))
                .when($.Payment.process, new Payment.Process("declined", ADA.id(), money("5")))
                .whenPays("paid", CARD)
                .whenPays("late", DEBIT)
                .when($.CheckoutLink.cancel, new CheckoutLink.Cancel("late"))
                .after(days(7))
                .thenSends($.Payment.unexpected, _ -> true)
                .thenNothingFails()
                .thenNothingCreates($.Refund);
    }

    @Test
    void aCartCannotTakeTheIdOfAnotherPayment() {
        open().when($.CheckoutLink.request, Request.forOrder("o-1", ADA.id(), money("5")))
                .when($.Cart.checkout, CART)
                .thenFails("KON-2500 the id o-1")
                .thenNothingCreates($.Order);
    }
}
