package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import kontor.connectors.LoopbackWire;
import kontor.connectors.sandbox.Sandbox;
import kontor.kernel.builtin.BuiltIn;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments and refunds reach Stripe in the units of https://docs.stripe.com/currencies. */
@Tag("slow")
class CurrenciesTest {
    private static final String ADA = "ada@example.com";

    @RegisterExtension
    static final WireMockExtension WIRE = LoopbackWire.extension();

    private final Sandbox sandbox = Sandbox.start(Clock.systemUTC());

    @AfterEach
    void stop() {
        sandbox.close();
    }

    private Rehearsal watched() {
        WIRE.stubFor(any(anyUrl()).willReturn(aResponse().proxiedFrom(sandbox.stripe())));
        return rehearse(BuiltIn.class)
                .with(new StripeConnector(new StripeSettings("sk_test", WIRE.baseUrl(), Duration.ofMinutes(3))));
    }

    private static List<String> sent(String to, String field) {
        return WIRE.findAll(postRequestedFor(urlPathEqualTo("/v1/" + to))).stream()
                .map(request -> request.formParameter(field).firstValue())
                .distinct()
                .toList();
    }

    private static Payment.Process order(String amount, String currency) {
        return new Payment.Process("o-1", ADA, new BigDecimal(amount), Currency.getInstance(currency));
    }

    @ParameterizedTest
    @CsvSource({
        "CHF, 29.9, 29.90, 2990",
        "JPY, 499.5, 500, 500",
        "KWD, 5.12, 5.120, 5120",
        "ISK, 5, 5, 500",
        "UGX, 5, 5, 500",
        "HUF, 10.45, 10.45, 1045",
        "TWD, 800.45, 800.45, 80045",
        "MGA, 700, 700.00, 700"
    })
    void anOrderIsChargedAndRefundedInItsCurrency(String currency, String asked, BigDecimal stored, String minor) {
        watched()
                .when($.Payment.process, order(asked, currency))
                .when($.Refund.process, new Refund.Process(null, "o-1", new BigDecimal(asked)))
                .thenNothingFails()
                .then(world -> {
                    var refund = world.entity($.Refund, "o-1");
                    assertThat(world.entity($.Payment, "o-1").amount()).isEqualByComparingTo(stored);
                    assertThat(refund.status()).isEqualTo(Refund.Status.SUCCEEDED);
                    assertThat(refund.amount()).isEqualByComparingTo(stored);
                    assertThat(refund.currency()).hasToString(currency);
                });

        assertThat(sent("payment_intents", "amount")).containsExactly(minor);
        assertThat(sent("payment_intents", "currency")).containsExactly(currency.toLowerCase(Locale.ROOT));
        assertThat(sent("refunds", "amount")).containsExactly(minor);
    }

    @Test
    void dinarsThatStripeCannotTakeAreDeclinedAndNeverRoundedInSilence() {
        watched()
                .when($.Payment.process, order("5.124", "KWD"))
                .thenSends(
                        $.Payment.failed,
                        payment -> String.valueOf(payment.error()).contains("5.124 KWD"));

        assertThat(sent("payment_intents", "amount")).isEmpty();
    }

    @Test
    void anInvoiceInDinarsThatIsRoundedToTenFilsIsPaidOnceWheneverTheNodeDies() {
        var item = new Invoice.Item("Dates", new BigDecimal("4.881"), null).taxed("5");
        var request = Invoice.Create.of(ADA, "KWD", List.of(item)).withPrices(Invoice.Prices.NET);
        watched()
                .when(
                        $.Invoice.create,
                        request.roundedTo("0.01").forPeriod("11").inSeries("KW"))
                .when($.Payment.charge, new Payment.Charge(ADA + ":11"))
                .afterCrashAtEveryStep()
                .thenUpdates($.Invoice, invoice -> invoice.status() == Invoice.Status.PAID);

        assertThat(sent("payment_intents", "amount")).containsExactly("5130");
        assertThat(sent("payment_intents", "description")).containsExactly("Invoice KW-1");
        assertThat(sandbox.payments()).isEqualTo(1);
    }

    @Test
    void aDeclinedOrderMayComeAgainInAnotherCurrencyButAPaidOneMayNot() {
        watched()
                .when($.Payment.process, order("5.124", "KWD"))
                .when($.Payment.process, order("15", "CHF"))
                .when($.Payment.process, order("15", "EUR"))
                .then(world -> assertThat(world.runs("BuiltIn.Billing.payment"))
                        .anyMatch(run -> String.valueOf(run.error()).contains("CHF and not 15.00 EUR")));

        assertThat(sent("payment_intents", "currency")).containsExactly("chf");
    }

    @Test
    void aRefundInAnotherCurrencyThanThePaymentIsRefused() {
        watched()
                .when($.Payment.process, order("500", "JPY"))
                .when($.Refund.process, new Refund.Process(null, "o-1", BigDecimal.ONE, Currency.getInstance("EUR")))
                .thenUpdates($.Refund, refund -> String.valueOf(refund.error()).endsWith("was paid in JPY"));

        assertThat(sent("refunds", "amount")).isEmpty();
    }
}
