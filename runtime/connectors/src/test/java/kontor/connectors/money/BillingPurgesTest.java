package kontor.connectors.money;

import static kontor.connectors.money.StripeLedger.CUSTOMER;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.money;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Analytics;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.sdk.words.Verb;
import kontor.testkit.virtual.Chance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What belongs together is deleted together, and only once it is settled. */
class BillingPurgesTest {
    private static final String INVOICE = CUSTOMER + ":11";
    private static final JsonNode ALL = Json.object();

    private final StripeLedger stripe = new StripeLedger(this::now, () -> StripeLedger.Fault.NONE, _ -> {});
    private final Books books = new Books(
            new StripeConnector(
                    new StripeSettings("sk_test", stripe.start(), minutes(1)), () -> "https://shop.invalid"),
            Chance.NONE);

    @AfterEach
    void stop() {
        stripe.close();
    }

    private Instant now() {
        return books.node.now();
    }

    private <P> void send(Verb<P> verb, P payload) {
        books.send(verb, payload);
        books.node.advance(minutes(1));
    }

    private void billAndCredit() {
        send($.Invoice.create, new Invoice.Create(CUSTOMER, money("100"), null, "11"));
        send($.Invoice.credit, new Invoice.Credit(INVOICE, List.of(new Invoice.Item("Goodwill", money("30"), null))));
    }

    @Test
    void aCreditNoteGoesOnlyWithItsInvoiceAndTheRestOnlyAfterThem() {
        billAndCredit();
        assertThat(books.purge($.Invoice, Json.object().put("status", "paid")))
                .containsExactly("it belongs to Invoice 'cus_ada:11'; purge that first");
        send($.Payment.charge, new Payment.Charge(INVOICE));
        send($.Refund.process, new Refund.Process("r", INVOICE, money("5")));
        books.node.advance(days(4));

        assertThat(books.purge($.Invoice, Json.object().put("id", INVOICE)))
                .singleElement()
                .asString()
                .endsWith("would stay; select both");
        assertThat(books.purge($.Payment, ALL)).singleElement().asString().contains("belongs to Invoice");
        assertThat(books.purge($.Refund, ALL)).singleElement().asString().contains("belongs to Payment");

        assertThat(Stream.of($.Invoice, $.Payment, $.Refund).flatMap(noun -> books.purge(noun, ALL).stream()))
                .isEmpty();
        assertThat(Stream.of($.Invoice, $.Payment, $.Refund).flatMap(noun -> books.all(noun).stream()))
                .isEmpty();
    }

    @Test
    void anInvoiceStaysWhileItsDebitIsUnderWayAndNoPurgeCancelsItsPoll() {
        stripe.savedMethod = StripeLedger.Method.DEBIT;
        send($.Invoice.create, new Invoice.Create(CUSTOMER, money("100"), null, "11"));
        send($.Payment.charge, new Payment.Charge(INVOICE));

        assertThat(books.purge($.Invoice, ALL))
                .singleElement()
                .asString()
                .startsWith("its Payment 'cus_ada:11' is still due");
        assertThat(books.runs()).anyMatch(run -> run.state() == RunState.SLEEPING && INVOICE.equals(run.subject()));
        assertThat(books.runsAbout($.Usage, INVOICE)).isEmpty();
    }

    @Test
    void aPollEndsQuietlyIfItsRefundWasDecidedAndPurgedWhileItSlept() {
        send($.Payment.process, new Payment.Process("o", CUSTOMER, money("30")));
        // Every third refund is pending for two days.
        Stream.of("a", "b", "c").forEach(id -> send($.Refund.process, new Refund.Process(id, "o", money("5"))));
        books.node.advance(days(2));
        send($.Payment.check, new Payment.Check("o"));
        assertThat(books.runs()).anyMatch(run -> run.state() == RunState.SLEEPING);

        assertThat(books.purge($.Payment, ALL)).isEmpty();
        assertThat(books.purge($.Refund, ALL)).isEmpty();
        books.node.advance(days(2));

        assertThat(books.runs()).allMatch(run -> run.state() == RunState.COMPLETED);
    }

    @Test
    void theLinkOfAnOpenInvoiceDoesNotExpire() {
        billAndCredit();
        send($.CheckoutLink.request, CheckoutLink.Request.forInvoice(INVOICE).validFor(hours(1)));
        books.node.advance(days(2));

        books.expire($.CheckoutLink, days(1));

        assertThat(books.all($.CheckoutLink)).map(CheckoutLink::status).containsExactly(CheckoutLink.Status.EXPIRED);
    }

    @Test
    void anOrderWhoseLinkHasExpiredIsChargedAndReportedOnce() {
        var request = CheckoutLink.Request.forOrder("o", CUSTOMER, money("30"));
        send($.CheckoutLink.request, request);
        for (int round = 0; round < 2; round++) {
            books.node.advance(days(3));
            books.expire($.CheckoutLink, days(1));
            assertThat(books.all($.CheckoutLink)).isEmpty();
            send($.Payment.process, new Payment.Process("o", CUSTOMER, money("30")));
            send($.CheckoutLink.request, request);
        }

        assertThat(stripe.all("payment_intent")).hasSize(1);
        assertThat(books.all($.CheckoutLink)).singleElement().matches(CheckoutLink::isPaid);
        assertThat(books.messages())
                .filteredOn(message -> message.type().matches("Payment.(succeeded|unexpected)"))
                .hasSize(1);
    }

    @Test
    void aPurgedTaskNamesTheRunThatWaitsForItAndEndsItsWait() {
        send($.Analytics.track, new Analytics.Track("draft", "ada", null));
        var task = books.all($.Task).getFirst();
        assertThat(books.runsAbout($.Task, task.id()))
                .map(RunRecord::rule)
                .singleElement()
                .asString()
                .endsWith(".review");

        assertThat(books.purge($.Task, Json.object().put("state", "open"))).isEmpty();
        books.node.advance(minutes(1));

        assertThat(books.all($.Task)).isEmpty();
        assertThat(books.runs()).allMatch(run -> run.state() == RunState.COMPLETED);
    }
}
