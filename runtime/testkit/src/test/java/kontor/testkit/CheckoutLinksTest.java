package kontor.testkit;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.testkit.Rehearsal.rehearse;
import static kontor.testkit.TestPaymentMethod.CARD;
import static kontor.testkit.TestPaymentMethod.DEBIT;
import static kontor.testkit.TestPaymentMethod.NONE;
import static kontor.testkit.TestPaymentMethod.SECURE_CARD;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Presence;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.spi.Code;
import kontor.testkit.words.$;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckoutLinksTest {
    private static final Request ORDER = Request.forOrder("o", "ada", money("30.00"));
    private static final String INVOICE = "ada:2026-11";

    static final class Seller implements Business {
        final Rule sell = on($.Tally.hit, _ -> {
            var link = send($.CheckoutLink.request, ORDER.savingMethod().tryingSavedMethod(Presence.PRESENT));
            api.slack.send(
                    "sales",
                    link.status() + " " + link.declineCode() + " "
                            + link.outcome().status());
        });

        final Rule giveBack = on($.Payment.unexpected, money -> send($.Refund.process, money.refund()));

        final Rule withdraw =
                on($.Tally.echoed, _ -> db.update($.Invoice, INVOICE, $.Invoice.status.to(Invoice.Status.VOID)));
    }

    private static Rehearsal sale(Rehearsal story) {
        return story.when($.Tally.hit, new Tally.Hit("t", "", 0));
    }

    private static Rehearsal asked() {
        return rehearse(Seller.class).when($.CheckoutLink.request, ORDER);
    }

    private static Rehearsal invoiced() {
        return rehearse(Seller.class)
                .when($.Invoice.create, new Invoice.Create("ada", money("90"), items("90"), "2026-11"))
                .when($.CheckoutLink.request, Request.forInvoice(INVOICE))
                .whenCustomers(ada -> ada.open(INVOICE));
    }

    private static List<Invoice.Item> items(String amount) {
        return List.of(new Invoice.Item("Plan", money(amount), null));
    }

    private static Consumer<Rehearsed> ends(String outcomes, String... kept) {
        return world -> {
            assertThat(world.sent($.CheckoutLink.closed).stream()
                            .map(link -> link.status().name()))
                    .containsExactly(outcomes.split(" ", -1));
            assertThat(world.charges()).map(charge -> charge.kept().toString()).containsExactly(kept);
            assertThat(world.sent($.Payment.succeeded).size()
                            + world.sent($.Payment.unexpected).size())
                    .isEqualTo(kept.length);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "CARD, NONE, PAID null PAID, 1",
        "NONE, CARD, OPEN no_payment_method PAID, 1",
        "SECURE_CARD, SECURE_CARD, OPEN authentication_required PAID, 1",
        "DEBIT, CARD, PROCESSING null PAID, 1",
        "EXPIRED_CARD, DEBIT, OPEN expired_card PAID, 1",
        "NONE, FAILING_DEBIT, OPEN no_payment_method FAILED, 0",
        "FAILING_DEBIT, CARD, PROCESSING null FAILED, 0",
        "DECLINED_CARD, DECLINED_CARD, OPEN generic_decline EXPIRED, 0"
    })
    void everyCustomerGetsOneOutcome(TestPaymentMethod saved, TestPaymentMethod typed, String seen, int charges) {
        sale(rehearse(Seller.class).givenPaymentMethod("ada", saved))
                .whenPays("o", typed)
                .after(days(8))
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.deliveries()).map(Delivery::body).containsExactly(seen);
                    assertThat(world.charges()).hasSize(charges).hasSameSizeAs(world.sent($.Payment.succeeded));
                    assertThat(world.find($.CheckoutLink, "o")
                                    .orElseThrow()
                                    .progress()
                                    .nextPoll())
                            .isNull();
                });
    }

    @Test
    void aNewCustomerWhoNeverReturnsHasPaidAndSavedTheCardAfterAnyCrash() {
        sale(rehearse(Seller.class).givenPaymentMethod("ada", NONE))
                .whenCustomers(ada ->
                        assertThat(ada.open("o") && ada.submit("o", CARD)).isTrue())
                .after(minutes(2))
                .when($.Payment.process, new Payment.Process("next", "ada", money("5")))
                .afterCrashAtEveryStep()
                .then(ends("PAID", "30.00", "5.00"));
    }

    @Test
    void aLinkKeepsItsUrlWhileItsSessionsAndAmountsChange() {
        asked().whenCustomers(ada -> ada.open("o"))
                .when($.CheckoutLink.request, Request.forOrder("o", "ada", money("40")))
                .whenCustomers(ada -> assertThat(ada.submit("o", CARD))
                        .as("the page with the first amount")
                        .isFalse())
                .after(days(2))
                .when($.CheckoutLink.request, ORDER.until(Rehearsal.START.plus(days(9))))
                .after(days(5))
                .whenPays("o", CARD)
                .when($.CheckoutLink.request, ORDER)
                .whenPays("o", CARD)
                .then(ends("EXPIRED PAID", "30.00"))
                .then(world -> assertThat(world.answers($.CheckoutLink.request).stream()
                                .map(CheckoutLink::url)
                                .distinct())
                        .singleElement()
                        .asString()
                        .matches(".*/pay/[0-9a-f]{32}"));
    }

    @Test
    void aCancellationComesTooLateForACardAndMakesADebitUnexpected() {
        for (var method : List.of(CARD, DEBIT)) {
            asked().whenCustomers(ada -> ada.open("o"))
                    .whenCustomers(ada -> ada.submit("o", method))
                    .when($.CheckoutLink.cancel, new CheckoutLink.Cancel("o"))
                    .after(days(8))
                    .when($.CheckoutLink.request, ORDER)
                    .then(method == CARD ? ends("PAID", "30.00") : ends("CANCELLED", "0.00"));
        }
    }

    @Test
    void aChargeAndTheCustomerNeverBothPayAnInvoice() {
        var charge = new Payment.Charge(INVOICE);
        invoiced()
                .when($.Payment.charge, charge)
                .whenCustomers(ada -> ada.submit(INVOICE, CARD))
                .then(ends("PAID", "90.00"));
        invoiced()
                .whenCustomers(ada -> ada.submit(INVOICE, CARD))
                .when($.Payment.charge, charge)
                .then(ends("PAID", "90.00"))
                .thenUpdates($.Invoice, invoice -> invoice.status() == Invoice.Status.PAID);
    }

    @Test
    void aCreditNoteLowersTheAmountOrIsOwedToACustomerWhoWasFaster() {
        var credit = new Invoice.Credit(INVOICE, items("10"));
        invoiced()
                .when($.Invoice.credit, credit)
                .whenCustomers(ada -> ada.submit(INVOICE, CARD))
                .whenPays(INVOICE, CARD)
                .then(ends("PAID", "80.00"));
        invoiced()
                .whenCustomers(ada -> ada.submit(INVOICE, CARD))
                .when($.Invoice.credit, credit)
                .then(ends("PAID", "90.00"))
                .thenAnswers($.Invoice.credit, note -> note.status() == Invoice.Status.OPEN);
        invoiced()
                .when($.Invoice.credit, new Invoice.Credit(INVOICE, null))
                .whenPays(INVOICE, CARD)
                .then(ends("CANCELLED"));
    }

    @Test
    void moneyForAVoidInvoiceIsUnexpected() {
        invoiced()
                .when($.Tally.echoed, new Tally.Hit("t", "", 0))
                .whenCustomers(ada -> ada.submit(INVOICE, CARD))
                .after(minutes(2))
                .then(ends("CANCELLED", "0.00"));
    }

    @Test
    void aCardIsSavedAndReplacedWithoutAPaymentAndADeclineKeepsItsCode() {
        var method = Request.forPaymentMethod("card", "ada");
        var order = new Payment.Process("o", "ada", money("5"));
        rehearse(Seller.class)
                .when($.CheckoutLink.request, method)
                .whenPays("card", SECURE_CARD)
                .when($.Payment.process, order)
                .when($.CheckoutLink.request, method)
                .whenPays("card", CARD)
                .when($.Payment.process, order)
                .then(ends("SAVED SAVED", "5.00"))
                .thenSends($.Payment.failed, payment -> "authentication_required".equals(payment.declineCode()))
                .thenSends($.Payment.succeeded, payment -> payment.declineCode() == null)
                .then(world -> assertThat(world.answers($.CheckoutLink.request))
                        .map(CheckoutLink::url)
                        .doesNotHaveDuplicates());
    }

    @Test
    void aRuleGetsItsLinkOnceTheKeyIsAccepted() {
        var story = rehearse(Seller.class)
                .givenPaymentMethod("ada", NONE)
                .answeringEach("stripe", "ensureCustomer", (_, call) -> {
                    if (call < 3) {
                        throw new KontorException(Code.STRIPE_KEY_REFUSED, "Stripe refuses the key");
                    }
                    return "cus_ada";
                });
        sale(story)
                .after(minutes(1))
                .whenPays("o", CARD)
                .then(world -> assertThat(world.deliveries())
                        .map(Delivery::body)
                        .containsExactly("OPEN no_payment_method PAID"));
    }

    @Test
    void theSavedCardIsTriedAgainOnceTheKeyIsAccepted() {
        var story = rehearse(Seller.class).answeringEach("stripe", "createPaymentIntent", (_, call) -> {
            if (call == 1) {
                throw new KontorException(Code.STRIPE_KEY_REFUSED, "Stripe refuses the key");
            }
            return new StripeApi.PaymentIntent("pi_1", "succeeded", money("30.00"), "ada", null);
        });
        sale(story).thenAnswers($.CheckoutLink.request, CheckoutLink::isPaid);
    }

    @Test
    void aRefundWaitsForMoneyThatIsNotBookedYetAndItsOrderCannotBeRepeated() {
        for (var method : List.of(CARD, DEBIT)) {
            asked().whenCustomers(ada -> ada.open("o"))
                    .whenCustomers(ada -> ada.submit("o", method))
                    .when($.Refund.process, new Refund.Process(null, "o", money("30")))
                    .after(days(8))
                    .then(ends("PAID", "0.00"))
                    .when($.CheckoutLink.request, ORDER)
                    .thenFails("KON-4230");
        }
    }

    @Test
    void aCreditNoteFromTheTimeOfAFailedDebitIsOffsetByTheNextPayment() {
        invoiced()
                .whenPays(INVOICE, TestPaymentMethod.FAILING_DEBIT)
                .when($.Invoice.credit, new Invoice.Credit(INVOICE, items("30")))
                .after(days(8))
                .when($.CheckoutLink.request, Request.forInvoice(INVOICE))
                .whenPays(INVOICE, CARD)
                .then(ends("FAILED PAID", "60.00"))
                .then(world ->
                        assertThat(world.list($.Invoice)).map(Invoice::status).containsOnly(Invoice.Status.PAID));
    }

    @Test
    void aLinkFailsIfStripeRefusesItsAmount() {
        asked().when($.CheckoutLink.request, Request.forOrder("o", "ada", money("0.20")))
                .thenFails("KON-4220")
                .then(ends("FAILED"));
        invoiced()
                .when($.Invoice.credit, new Invoice.Credit(INVOICE, items("89.80")))
                .whenPays(INVOICE, CARD)
                .then(ends("FAILED"));
    }

    @Test
    void anotherCustomerOrPurposeNeedsAnotherId() {
        for (var other : List.of(
                Request.forOrder("o", "bob", money("30")),
                Request.forPaymentMethod("o", "ada"),
                ORDER.returningTo("/shop"))) {
            asked().when($.CheckoutLink.request, other).thenFails("KON-4230");
        }
    }
}
