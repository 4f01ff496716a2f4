package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.delete;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.connectors.LoopbackWire;
import kontor.connectors.sandbox.Sandbox;
import kontor.connectors.stripe.StripeTrial.Result;
import kontor.connectors.stripe.StripeTrial.Verdict;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code doctor --stripe} against the sandbox. Stubs in front of it play the test methods that only Stripe has. */
class StripeTrialTest {
    @RegisterExtension
    static final WireMockExtension WIRE = LoopbackWire.extension();

    private final Sandbox sandbox = Sandbox.start(Clock.systemUTC());

    @BeforeEach
    void stub() {
        WIRE.stubFor(any(anyUrl()).willReturn(aResponse().proxiedFrom(sandbox.stripe())));
        Map.of("visa", "good", "chargeCustomerFail", "decline", "authenticationRequired", "3ds")
                .forEach((card, word) -> WIRE.stubFor(post("/v1/customers")
                        .withRequestBody(containing("pm_card_" + card))
                        .willReturn(okJson("{\"id\":\"cus_" + word + "\"}"))));
        WIRE.stubFor(post("/v1/payment_methods").willReturn(okJson("{\"id\":\"pm_successDelayed_de\"}")));
        WIRE.stubFor(post("/v1/setup_intents").willReturn(okJson("{\"id\":\"seti_1\"}")));
        WIRE.stubFor(delete(anyUrl()).willReturn(okJson("{\"deleted\":true}")));
    }

    @AfterEach
    void stop() {
        sandbox.close();
    }

    private static List<Result> play(String key) {
        var results = new ArrayList<Result>();
        StripeTrial.play(new StripeSettings(key, WIRE.baseUrl(), Duration.ofMinutes(3)), results::add);
        return results;
    }

    private static void refuse(String path, String text, int status, String error) {
        WIRE.stubFor(post(path)
                .withRequestBody(containing(text))
                .willReturn(jsonResponse("{\"error\":{\"type\":\"invalid_request_error\"," + error + "}}", status)));
    }

    @Test
    void everyPathWorksWithRequestsThatFitTheLibrarysVersionOfTheApi() throws Exception {
        assertThat(play("sk_test_1"))
                .hasSize(14)
                .filteredOn(result -> result.verdict() != Verdict.WORKS)
                .isEmpty();

        var models = new StripeModels();
        for (var event : WIRE.getAllServeEvents()) {
            var request = event.getRequest();
            assertThat(request.getHeader("Stripe-Version")).isEqualTo("2025-12-15.clover");
            if (!request.getMethod().value().equals("DELETE")) {
                models.check(
                        request.getMethod().value(),
                        request.getUrl(),
                        request.getBodyAsString(),
                        Json.parse(event.getResponse().getBodyAsString()));
            }
        }
        // The check does not follow an expansion into the elements of a list.
        assertThat(models.misfits)
                .containsOnly(
                        "checkout.SessionCreate.managed_payments",
                        "checkout.SessionList expands data.payment_intent.latest_charge");
    }

    @Test
    void aRefusedPathIsReportedWithStripesWordsAndTheOthersGoOn() {
        refuse("/v1/payment_intents", "error_on_requires_action", 400, "\"message\":\"not with sk_test_1\"");
        refuse("/v1/setup_intents", "sepa_debit", 400, "\"message\":\"not enabled\"");

        assertThat(play("sk_test_1"))
                .noneMatch(result -> result.found().contains("sk_test_1"))
                .filteredOn(result -> result.verdict() != Verdict.WORKS)
                .map(result -> result.path() + " " + result.verdict())
                .containsExactly(
                        "card, customer present FAILS", "3-D Secure, customer present FAILS", "SEPA debit UNAVAILABLE");
    }

    @Test
    void pagesAlsoWorkIfThisVersionDoesNotKnowManagedPayments() {
        refuse(
                "/v1/checkout/sessions",
                "managed_payments",
                400,
                "\"code\":\"parameter_unknown\",\"param\":\"managed_payments\"");

        assertThat(play("rk_test_1")).allMatch(result -> result.verdict() == Verdict.WORKS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sk_live_1", "rk_live_sk_test_1", "pk_test_1", "sk_1"})
    void anyOtherKeyIsRefusedBeforeARequest(String key) {
        assertThatThrownBy(() -> play(key))
                .hasMessageContaining("not a test key")
                .hasMessageNotContaining(key);
        assertThat(WIRE.getAllServeEvents()).isEmpty();
    }
}
