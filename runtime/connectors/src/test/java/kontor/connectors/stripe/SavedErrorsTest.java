package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.stream.Stream;
import kontor.connectors.LoopbackWire;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.api.StripeApi.NewTransfer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stripe saves its first answer to an idempotency key, errors included: https://docs.stripe.com/api/idempotent_requests. */
class SavedErrorsTest {
    private static final NewPaymentIntent PAYMENT =
            new NewPaymentIntent(new BigDecimal("29.90"), "eur", "cus_1", "Invoice 7");

    @RegisterExtension
    static final WireMockExtension STRIPE = LoopbackWire.extension();

    private final StripeConnector stripe =
            new StripeConnector(new StripeSettings("sk_test", STRIPE.baseUrl(), Duration.ofMinutes(3)));

    static Stream<Arguments> creations() {
        return Stream.of(
                Arguments.of("createPaymentIntent", "payment_intents", PAYMENT),
                Arguments.of("refund", "refunds", new NewRefund("pi_0", new BigDecimal("5.00"))),
                Arguments.of("transfer", "transfers", new NewTransfer(new BigDecimal("8.50"), "eur", "acct_1")),
                Arguments.of(
                        "createConnectedAccount", "accounts", new NewConnectedAccount("eve@example.com", "express")));
    }

    @BeforeEach
    void aCustomerWhoHasPaid() {
        STRIPE.stubFor(get("/v1/customers/cus_1")
                .willReturn(okJson("{\"id\":\"cus_1\",\"invoice_settings\":{\"default_payment_method\":\"pm_1\"}}")));
        STRIPE.stubFor(get("/v1/payment_intents/pi_0")
                .willReturn(okJson("{\"id\":\"pi_0\",\"amount\":2990,\"currency\":\"eur\"}")));
    }

    private static String object(String path, String id) {
        return "{\"id\":\"" + id + "\",\"object\":\"" + path.substring(0, path.length() - 1)
                + "\",\"amount\":2990,\"currency\":\"eur\",\"status\":\"succeeded\","
                + "\"metadata\":{\"kontor_step\":\"step-1\"}}";
    }

    private static ResponseDefinitionBuilder error(int status, String type) {
        return aResponse()
                .withStatus(status)
                .withHeader("Content-Type", "application/json")
                .withBody("{\"error\":{\"type\":\"" + type + "\",\"message\":\"as saved\"}}");
    }

    private static void answers(String path, String key, ResponseDefinitionBuilder answer) {
        STRIPE.stubFor(post(urlPathEqualTo("/v1/" + path))
                .withHeader("Idempotency-Key", equalTo(key))
                .willReturn(answer));
    }

    private static void lists(String path, String... objects) {
        STRIPE.stubFor(get(urlPathEqualTo("/v1/" + path))
                .willReturn(okJson(
                        "{\"object\":\"list\",\"has_more\":false,\"data\":[" + String.join(",", objects) + "]}")));
    }

    private String made(String operation, Object request) throws IOException {
        return stripe.call(operation, Json.of(request), "step-1").path("id").asText();
    }

    @ParameterizedTest
    @MethodSource("creations")
    void anErrorThatComesAgainIsNotFollowedByAnotherKey(String operation, String path, Object request) {
        answers(path, "step-1", error(500, "api_error").withHeader("Idempotent-Replayed", "true"));
        lists(path);

        assertThatThrownBy(() -> made(operation, request))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContainingAll("the outcome is unknown", "step-1");
        STRIPE.verify(1, postRequestedFor(urlPathEqualTo("/v1/" + path)));
    }

    @ParameterizedTest
    @MethodSource("creations")
    void anObjectCreatedBeforeTheErrorIsFound(String operation, String path, Object request) throws IOException {
        answers(path, "step-1", error(500, "api_error").withHeader("Idempotent-Replayed", "true"));
        lists(path, object(path, "other").replace("step-1", "step-0"), object(path, "made"));

        assertThat(made(operation, request)).isEqualTo("made");
        STRIPE.verify(1, postRequestedFor(urlPathEqualTo("/v1/" + path)));
    }

    @Test
    void aRefusalThatWasSavedIsAskedForAgainOnceItsCauseIsGone() throws IOException {
        answers("transfers", "step-1", error(400, "invalid_request_error").withHeader("Idempotent-Replayed", "true"));
        answers("transfers", "step-1~2", okJson(object("transfers", "new")));
        lists("transfers");

        assertThat(made("transfer", new NewTransfer(BigDecimal.ONE, "eur", "acct_1")))
                .isEqualTo("new");
    }

    @Test
    void nothingIsCreatedAgainWhileTheOutcomeIsUnknown() {
        answers("payment_intents", "step-1", error(500, "api_error").withHeader("Idempotent-Replayed", "true"));
        STRIPE.stubFor(get(urlPathEqualTo("/v1/payment_intents")).willReturn(error(503, "api_error")));

        assertThatThrownBy(() -> made("createPaymentIntent", PAYMENT)).isExactlyInstanceOf(IOException.class);
        STRIPE.verify(1, postRequestedFor(urlPathEqualTo("/v1/payment_intents")));
    }

    @Test
    void aPaymentWhoseAnswerWasLostIsFoundThoughTheCustomerHasAnotherCardByNow() throws IOException {
        answers("payment_intents", "step-1", error(400, "idempotency_error"));
        lists("payment_intents", object("payment_intents", "pi_made"));
        assertThat(made("createPaymentIntent", PAYMENT)).isEqualTo("pi_made");

        lists("payment_intents");
        assertThatThrownBy(() -> made("createPaymentIntent", PAYMENT))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-4221"));
    }

    @Test
    void anIntentThatNeverTriedToTakeMoneyIsNoPayment() {
        answers("payment_intents", "step-1", error(500, "api_error").withHeader("Idempotent-Replayed", "true"));
        lists("payment_intents", object("payment_intents", "pi_half").replace("succeeded", "requires_confirmation"));

        assertThatThrownBy(() -> made("createPaymentIntent", PAYMENT)).hasMessageContaining("the outcome is unknown");
    }
}
