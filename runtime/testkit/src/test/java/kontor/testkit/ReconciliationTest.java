package kontor.testkit;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.builtin.Payment.DisputeOutcome.LOST;
import static kontor.sdk.builtin.Payment.DisputeOutcome.WON;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.port.StripeRecords;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.Webhook;
import kontor.sdk.spi.Code;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import kontor.virtual.VirtualStripe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Disputes, and money that the store has lost, become events once. */
class ReconciliationTest {
    private static final Tally.Hit HIT = new Tally.Hit("t", "", 0);
    private static final Request ORDER = Request.forOrder("o", "ada", money("30"));

    static final class Seller implements Business {
        final Rule disputed = on($.Payment.disputed, _ -> {});
        final Rule unmatched = on($.Payment.unmatched, _ -> {});
        final Rule direct = on(
                $.Tally.hit,
                _ -> api.stripe.createPaymentIntent(new NewPaymentIntent(money("30.00"), "eur", "ada", null)));
        final Rule restore = on($.CheckoutLink.closed, link -> db.upsert($.CheckoutLink, link))
                .when(link -> !link.isPaid());
        final Rule lose = on($.Tally.echoed, _ -> {
            db.delete($.CheckoutLink, "o");
            db.delete($.Payment, "o");
        });
    }

    static final class Waiting implements Business {
        final Rule await = on($.Tally.hit, _ -> next($.Payment.disputeClosed, about("du_1")));
    }

    static final class Linking implements Business {
        final Rule ask = on($.Tally.hit, _ -> send($.CheckoutLink.request, Request.forInvoice("i")));
    }

    static final class Charging implements Business {
        final Rule thank = on($.Payment.succeeded, _ -> {});
    }

    private final Rehearsal story = rehearse(Seller.class).withReconciliation();

    private Rehearsal paid() {
        return story.when($.Payment.process, new Payment.Process("o", "ada", money("30")));
    }

    private Rehearsal paidUnnoticed(TestPaymentMethod method) {
        return story.when($.CheckoutLink.request, ORDER)
                .whenCustomers(ada ->
                        assertThat(ada.open("o") && ada.submit("o", method)).isTrue());
    }

    private static Webhook.Received hook(String id) {
        return Webhook.Received.of(
                "stripe",
                "evt_1",
                "charge.dispute.closed",
                Map.of("data", Map.of("object", Map.of("id", id, "status", "won"))));
    }

    private static Consumer<Rehearsed> reports(String payment, Payment.DisputeOutcome... outcomes) {
        return world -> {
            assertThat(world.sent($.Payment.disputed))
                    .map(one -> one.payment() + " " + one.amount() + " " + one.currency() + " " + one.reason())
                    .containsExactly(payment + " 30.00 EUR fraudulent");
            assertThat(world.sent($.Payment.disputeClosed))
                    .map(Payment.DisputeClosed::outcome)
                    .containsExactly(outcomes);
        };
    }

    private static Consumer<Rehearsed> calls(String... operations) {
        return world -> {
            assertThat(world.calls()).map(call -> call.operation()).containsExactly(operations);
            assertThat(world.runs()).hasSameSizeAs(operations);
        };
    }

    @Test
    void onlyABusinessThatUsesTheEventsOrLinksGetsTheirRules() {
        rehearse(Charging.class)
                .withReconciliation()
                .when($.Webhook.received, hook("du_1"))
                .after(days(1))
                .then(calls(StripeRecords.REFUNDS));
        rehearse(Waiting.class)
                .withReconciliation()
                .after(days(1))
                .then(calls(StripeRecords.DISPUTES, StripeRecords.REFUNDS));
        rehearse(Linking.class)
                .withReconciliation()
                .after(days(1))
                .then(calls(StripeRecords.REFUNDS, StripeRecords.CHECKOUTS));
        rehearse(Seller.class).after(days(1)).then(calls());
        rehearse(BuiltIn.class).withReconciliation().after(days(1)).then(calls());
    }

    @Test
    void aDisputeIsReportedOnceHoweverOftenItIsSeenAndWheneverTheNodeDies() {
        paid().whenCustomers(ada -> ada.dispute("o", "fraudulent"))
                .after(days(1))
                .whenCustomers(bank -> bank.closeDispute("o", LOST))
                .whenCustomers(stripe -> stripe.reportDispute("o"))
                .afterCrashAtEveryStep()
                .then(reports("o", LOST))
                .then(world -> assertThat(world.charges().getFirst().kept()).isZero());
    }

    @Test
    void withoutWebhooksItIsFoundAndFollowedBeyondTheSearchedDays() {
        paid().whenCustomers(ada -> ada.disputeUnreported("o", "fraudulent"))
                .after(days(1))
                .then(reports("o"))
                .after(days(35))
                .whenCustomers(bank -> bank.closeDisputeUnreported("o", WON))
                .after(days(2))
                .then(reports("o", WON));
    }

    @Test
    void aWebhookOnlyNamesTheDisputeAndItsLinkIsBookedFirst() {
        paidUnnoticed(TestPaymentMethod.CARD)
                .whenCustomers(ada -> ada.disputeUnreported("o", "fraudulent"))
                .when($.Webhook.received, hook("du_unknown"))
                .whenSeeing(
                        $.Webhook.received,
                        world -> hook(VirtualStripe.disputeId(
                                world.charges().getFirst().intent())))
                .thenNothingFails()
                .thenSends($.CheckoutLink.closed, CheckoutLink::isPaid)
                .then(reports("o"));
    }

    @Test
    void aDisputeThatIsFirstSeenClosedHasBothEventsAlsoWithoutAPayment() {
        story.when($.Tally.hit, HIT)
                .whenCustomers(ada -> {
                    var intent = ada.world().charges().getFirst().intent();
                    ada.disputeUnreported(intent, "fraudulent");
                    ada.closeDispute(intent, LOST);
                    ada.closeDispute(intent, WON);
                })
                .then(reports("null", LOST))
                .thenUpdates($.PaymentDispute, dispute -> dispute.status() == PaymentDispute.Status.WON);
    }

    @Test
    void aRefundIsRefusedUntilTheDisputeIsWon() {
        var refund = new Refund.Process(null, "o", money("30"));
        paid().whenCustomers(ada -> ada.dispute("o", "fraudulent"))
                .when($.Refund.process, refund)
                .then(world -> assertThat(world.entity($.Refund, "o").error()).contains("charge_disputed"))
                .whenCustomers(bank -> bank.closeDispute("o", WON))
                .when($.Refund.process, refund)
                .then(world -> assertThat(world.charges().getFirst().kept()).isZero());
    }

    @ParameterizedTest
    @EnumSource(names = {"STRIPE_NOT_CONFIGURED", "CALL_IN_STAGING"})
    void aNodeWithoutStripeCollectsNoFailedRuns(Code code) {
        for (var operation : List.of(StripeRecords.DISPUTES, StripeRecords.REFUNDS, StripeRecords.CHECKOUTS)) {
            story.answering("stripe", operation, _ -> {
                throw new KontorException(code, "no Stripe");
            });
        }
        story.after(days(2)).then(world -> assertThat(world.runs()).hasSize(6).allMatch(run -> run.error() == null));
    }

    @Test
    void noDayIsSkippedWhileStripeIsDownOrRefusesTheKey() {
        story.answeringEach("stripe", StripeRecords.CHECKOUTS, (_, call) -> {
                    if (call < 70) {
                        throw call < 30 ? new IOException("down") : new KontorException(Code.STRIPE_KEY_REFUSED, "403");
                    }
                    return new StripeRecords.Checkouts(List.of(), null);
                })
                .after(days(5))
                .thenNothingFails()
                .then(world -> assertThat(world.calls().stream()
                                .filter(call -> call.operation().equals(StripeRecords.CHECKOUTS))
                                .skip(69))
                        .map(call -> call.request().path("until").asText().substring(8, 10))
                        .containsExactly("02", "03", "04", "05", "06"));
    }

    @ParameterizedTest
    @CsvSource({"CARD, 1, 1", "DEBIT, 0, 1", "FAILING_DEBIT, 0, 0"})
    void moneyOfALostLinkIsReportedOnceItHasArrivedAndARepeatedRequestAdoptsIt(
            TestPaymentMethod method, int early, int late) {
        paidUnnoticed(method)
                .when($.Tally.echoed, HIT)
                .after(days(3))
                .then(world -> assertThat(world.sent($.Payment.unmatched)).hasSize(early))
                .after(days(5))
                .withRandomCrashes(1)
                .then(world -> {
                    assertThat(world.sent($.Payment.unmatched))
                            .hasSize(late)
                            .hasSameSizeAs(world.list($.UnmatchedPayment));
                    assertThat(world.list($.Payment)).isEmpty();
                })
                .when($.CheckoutLink.request, ORDER)
                .then(world -> assertThat(world.sent($.Payment.succeeded)).hasSize(late));
    }

    @Test
    void moneyIsUnmatchedIfItsIdHasGoneToAnotherCustomer() {
        paidUnnoticed(TestPaymentMethod.CARD)
                .when($.Tally.echoed, HIT)
                .when(
                        $.CheckoutLink.request,
                        Request.forOrder("o", "bob", money("5")).tryingSavedMethod(CheckoutLink.Presence.PRESENT))
                .after(days(3))
                .thenSends($.Payment.unmatched, money -> money.amount().intValue() == 30);
    }

    @Test
    void aBookedPaymentIsLeftAlone() {
        paidUnnoticed(TestPaymentMethod.CARD).after(days(3)).thenNothingCreates($.UnmatchedPayment);
    }

    @Test
    void aLinkThatWasRestoredAsClosedBooksItsMoney() {
        var earlier = rehearse(Seller.class)
                .when($.CheckoutLink.request, ORDER)
                .when($.CheckoutLink.cancel, new CheckoutLink.Cancel("o"));
        earlier.then(backup -> paidUnnoticed(TestPaymentMethod.CARD)
                .when($.Tally.echoed, HIT)
                .when($.CheckoutLink.closed, backup.entity($.CheckoutLink, "o"))
                .after(days(3))
                .thenSends($.Payment.unexpected, money -> money.payment().equals("o"))
                .thenNothingSends($.Payment.unmatched));
    }
}
