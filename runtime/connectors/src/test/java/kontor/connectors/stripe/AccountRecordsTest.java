package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.money;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Currency;
import java.util.List;
import kontor.connectors.LoopbackWire;
import kontor.kernel.model.Json;
import kontor.kernel.port.StripeRecords;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.UnmatchedPayment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disputes and completed sessions are read from Stripe's JSON. */
@Tag("slow")
class AccountRecordsTest {
    private static final Currency YEN = Currency.getInstance("JPY");
    private static final StripeRecords.Range DAY =
            new StripeRecords.Range(Instant.EPOCH, Instant.EPOCH.plus(days(1)), null);

    @RegisterExtension
    static final WireMockExtension WIRE = LoopbackWire.extension();

    static final class Seller implements Business {
        final Rule disputed = on($.Payment.disputed, _ -> {});
    }

    private final StripeSettings settings = new StripeSettings("sk_test", WIRE.baseUrl(), Duration.ofMinutes(3));
    private final StripeConnector stripe = new StripeConnector(settings, () -> "https://shop.example");

    private static String dispute(String id, String status, String caseType, long due) {
        var json = """
                {"id": "du_%s", "object": "dispute", "amount": 900, "currency": "jpy", "reason": "duplicate", "status": "%s",
                 "payment_method_details": {"type": "card", "card": {"case_type": "%s"}}, "evidence_details": {"due_by": %d},
                 "payment_intent": {"id": "pi_%s", "object": "payment_intent", "metadata": {"kontor_for": "payment:ada:11"}}}
                """.formatted(id, status, caseType, due, id);
        WIRE.stubFor(get(urlPathEqualTo("/v1/disputes/du_" + id))
                .withQueryParam("expand[0]", equalTo("payment_intent"))
                .willReturn(okJson(json)));
        return json;
    }

    private static String session(String id, String host, boolean refunded) {
        return """
                {"id": "cs_%s", "object": "checkout.session", "amount_total": 900, "currency": "jpy", "metadata": {"kontor_link": "o"},
                 "success_url": "https://%s/pay/token/status",
                 "payment_intent": {"id": "pi_%s", "object": "payment_intent", "latest_charge": {"id": "ch_1", "object": "charge", "refunded": %s}}}
                """.formatted(id, host, id, refunded);
    }

    private static String page(boolean hasMore, String... items) {
        return "{\"object\": \"list\", \"has_more\": " + hasMore + ", \"data\": [" + String.join(",", items) + "]}";
    }

    @ParameterizedTest
    @CsvSource({
        "warning_needs_response, inquiry, 60, OPEN, INQUIRY",
        "under_review, chargeback, 60, OPEN, CHARGEBACK",
        "warning_closed, inquiry, 60, WON, INQUIRY",
        "won, chargeback, 60, WON, CHARGEBACK",
        "lost, chargeback, 0, LOST, CHARGEBACK",
        "prevented, block, 0, WON,",
        "prevented, resolution, 0, LOST,"
    })
    void aStatusSaysWhoKeepsTheMoney(
            String word, String caseType, long due, PaymentDispute.Status status, PaymentDispute.Stage stage)
            throws IOException {
        dispute("1", word, caseType, due);

        var read = Json.as(stripe.call(StripeRecords.DISPUTE, Json.of("du_1"), "k"), StripeRecords.Disputes.class);

        var deadline = due == 0 ? null : Instant.ofEpochSecond(due);
        assertThat(read.items())
                .containsExactly(new PaymentDispute(
                        "du_1", "ada:11", "pi_1", money("900"), YEN, "duplicate", deadline, status, stage));
    }

    @Test
    void aKeyThatMayNotReadDisputesGetsABalanceOnlyForAnUndisputedPayment() throws IOException {
        WIRE.stubFor(get(urlPathEqualTo("/v1/refunds")).willReturn(okJson(page(false))));
        WIRE.stubFor(get(urlPathEqualTo("/v1/disputes"))
                .willReturn(okJson("{\"error\": {\"type\": \"invalid_request_error\", \"message\": \"no\"}}")
                        .withStatus(403)));
        for (var isDisputed : List.of(false, true)) {
            WIRE.stubFor(get(urlPathEqualTo("/v1/payment_intents/pi_" + isDisputed))
                    .willReturn(okJson("{\"latest_charge\": {\"id\": \"ch_1\", \"object\": \"charge\", \"disputed\": "
                            + isDisputed + "}}")));
        }

        assertThat(stripe.call(StripeRecords.REVERSALS, Json.of("pi_false"), "k")
                        .path("disputes"))
                .isEmpty();
        assertThatThrownBy(() -> stripe.call(StripeRecords.REVERSALS, Json.of("pi_true"), "k"))
                .hasMessageContaining("refuses the key");
    }

    @Test
    void everyPageIsSearchedAndOnlyTheIntentIdentifiesAPayment() {
        var path = urlPathEqualTo("/v1/disputes");
        WIRE.stubFor(get(path).willReturn(okJson(page(true, dispute("1", "lost", "chargeback", 0)))));
        WIRE.stubFor(get(path)
                .withQueryParam("starting_after", equalTo("du_1"))
                .willReturn(okJson(page(false, dispute("2", "lost", "chargeback", 0)))));

        rehearse(Seller.class)
                .with(stripe)
                .withReconciliation()
                .given(
                        $.Payment,
                        new Payment("ada:11", "ada", null, null, money("9"), Payment.Status.SUCCEEDED, "pi_9", null))
                .given(
                        $.Payment,
                        new Payment("imported", "ada", null, null, money("9"), Payment.Status.SUCCEEDED, "pi_2", null))
                .after(days(2))
                .then(world -> assertThat(world.sent($.Payment.disputed))
                        .map(Payment.Disputed::payment)
                        .containsExactlyInAnyOrder(null, "imported"));
    }

    @Test
    void sessionsOfOtherInstallationsAndRefundedOnesAreLeftOut() throws IOException {
        var listed = page(
                true,
                session("1", "shop.example", false),
                session("2", "shop.example", true),
                session("3", "shop.example.org", false));
        WIRE.stubFor(get(urlPathEqualTo("/v1/checkout/sessions"))
                .withQueryParam("status", equalTo("complete"))
                .withQueryParam("created[lt]", equalTo("86400"))
                .willReturn(okJson(listed)));

        var read = Json.as(stripe.call(StripeRecords.CHECKOUTS, Json.of(DAY), "k"), StripeRecords.Checkouts.class);

        assertThat(read.items()).containsExactly(new UnmatchedPayment("pi_1", "o", money("900"), YEN, false));
        assertThat(read.next()).isEqualTo("cs_3");
    }

    @Test
    void aNodeWithoutAnAddressHasNoSessions() throws IOException {
        var read = new StripeConnector(settings).call(StripeRecords.CHECKOUTS, Json.of(DAY), "k");

        assertThat(read.get("items")).isEmpty();
    }
}
