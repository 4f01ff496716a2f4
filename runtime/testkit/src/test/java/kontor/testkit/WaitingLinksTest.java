package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import kontor.kernel.builtin.BuiltIn;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Presence;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import kontor.testkit.words.$;
import org.junit.jupiter.api.Test;

/** A link tells a customer who has not acted from a bank that has not answered, and both from a request that Stripe refuses. */
class WaitingLinksTest {
    private static final Request ORDER = Request.forOrder("o", "ada", money("30"));

    private final Rehearsal story = rehearse(BuiltIn.class);

    private static Consumer<Rehearsed> is(CheckoutLink.Status status) {
        return world -> assertThat(world.entity($.CheckoutLink, "o").status()).isEqualTo(status);
    }

    private Rehearsal instructed(int validDays) {
        return story.when($.CheckoutLink.request, ORDER.validFor(days(validDays)))
                .whenCustomers(ada -> ada.chooseTransfer("o"));
    }

    @Test
    void aLinkStaysOpenForATransferAndNothingElseCollectsMeanwhile() {
        instructed(5)
                .then(is(CheckoutLink.Status.OPEN))
                .when($.Payment.process, new Payment.Process("o", "ada", money("30")))
                .whenCustomers(ada -> ada.transfer("o"))
                .after(days(1))
                .thenNothingSends($.Payment.pending)
                .then(is(CheckoutLink.Status.PAID))
                .then(world -> assertThat(world.charges()).hasSize(1).hasSameSizeAs(world.sent($.Payment.succeeded)));
    }

    @Test
    void aTransferThatIsNeverSentEndsWithItsLinkAndLaterMoneyIsUnexpected() {
        instructed(1)
                .after(days(20))
                .then(is(CheckoutLink.Status.EXPIRED))
                .whenCustomers(ada -> ada.transfer("o"))
                .after(days(2))
                .thenNothingSends($.Payment.succeeded)
                .then(world -> assertThat(world.sent($.Payment.unexpected)).hasSize(1));
    }

    @Test
    void aCancelledLinkOffersItsPageAgainAndTheOldTransferIsASecondPayment() {
        instructed(5)
                .when($.CheckoutLink.cancel, new CheckoutLink.Cancel("o"))
                .when($.CheckoutLink.request, ORDER)
                .whenPays("o", TestPaymentMethod.CARD)
                .then(is(CheckoutLink.Status.PAID))
                .whenCustomers(ada -> ada.transfer("o"))
                .after(days(2))
                .thenSends($.Payment.unexpected, money -> money.payment().startsWith("pi_"));
    }

    @Test
    void aLongLinkOffersItsPageAgainAfterTenDaysAndStopsPollingInTheEnd() {
        instructed(30)
                .after(days(13))
                .whenPays("o", TestPaymentMethod.CARD)
                .then(is(CheckoutLink.Status.PAID))
                .after(days(80))
                .then(world -> assertThat(
                                world.entity($.CheckoutLink, "o").progress().nextPoll())
                        .isNull());
    }

    @Test
    void anExpiryThatHasPassedIsRefusedUnlessTheLinkIsPaid() {
        var past = ORDER.until(Rehearsal.START.minusSeconds(1));
        story.when($.CheckoutLink.request, past)
                .thenFails("KON-4230")
                .thenNothingCreates($.CheckoutLink)
                .when($.CheckoutLink.request, ORDER.tryingSavedMethod(Presence.PRESENT))
                .when($.CheckoutLink.request, past)
                .then(world -> assertThat(world.runs("BuiltIn.Checkout.request"))
                        .filteredOn(run -> run.error() != null)
                        .hasSize(1));
    }

    @Test
    void aDurationCountsFromTheRequest() {
        story.after(days(1))
                .when($.CheckoutLink.request, ORDER.validFor(minutes(45)).describedAs("Tea"))
                .after(minutes(44))
                .then(is(CheckoutLink.Status.OPEN))
                .after(minutes(2))
                .then(is(CheckoutLink.Status.EXPIRED));
    }

    @Test
    void aFreeFirstMonthAsksForThePaymentMethodThatItIsToSave() {
        story.givenPaymentMethod("ada", TestPaymentMethod.NONE)
                .when(
                        $.CheckoutLink.request,
                        Request.forOrder("o", "ada", money("0")).savingMethod())
                .then(is(CheckoutLink.Status.OPEN))
                .whenPays("o", TestPaymentMethod.CARD)
                .then(is(CheckoutLink.Status.PAID))
                .when(
                        $.CheckoutLink.request,
                        Request.forOrder("gift", "ada", money("0")).savingMethod())
                .when($.Payment.process, new Payment.Process("second", "ada", money("20")))
                .then(world -> assertThat(world.sent($.Payment.succeeded))
                        .map(Payment::id)
                        .containsExactly("o", "gift", "second"));
    }

    @Test
    void aChargeThatStripeRefusesIsNoDeclineAndTheCustomerMayPayOnThePage() {
        story.answering("stripe", "createPaymentIntent", _ -> {
                    throw new KontorException(
                            Code.STRIPE_REFUSED, "Stripe refuses createPaymentIntent (parameter_unknown): no");
                })
                .when($.CheckoutLink.request, ORDER.tryingSavedMethod(Presence.PRESENT))
                .thenAnswers($.CheckoutLink.request, link -> link.isOpen() && link.declineCode() == null)
                .thenNothingSends($.Payment.failed)
                .then(world ->
                        assertThat(world.sent($.Payment.refused)).hasSize(1).allMatch(Payment::isRefused))
                .whenPays("o", TestPaymentMethod.CARD)
                .then(is(CheckoutLink.Status.PAID));
    }

    @Test
    void aPaymentMethodThatStripeRefusesIsADecline() {
        story.answering("stripe", "createPaymentIntent", _ -> {
                    throw new KontorException(
                            Code.STRIPE_REFUSED, "Stripe refuses createPaymentIntent (bank_account_unusable): no");
                })
                .when($.Payment.process, new Payment.Process("o", "ada", money("30")))
                .thenSends($.Payment.failed, payment -> "bank_account_unusable".equals(payment.declineCode()));
    }
}
