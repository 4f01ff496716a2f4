package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.connectors.LoopbackWire;
import kontor.connectors.sandbox.Sandbox;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.StripeCheckout;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.builtin.CheckoutLink.Page;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The connector and the sandbox use only fields that Stripe has, with their types. */
@Tag("when-connectors-changes")
class StripeModelsTest {
    private static final String SHOP = "https://shop.example/back";

    @RegisterExtension
    static final WireMockExtension WIRE = LoopbackWire.extension();

    private final StripeModels models = new StripeModels();
    private final StripeConnector connector =
            new StripeConnector(new StripeSettings("sk_test", WIRE.baseUrl(), Duration.ofMinutes(3)));
    private int steps;

    // With a purpose, each creation lists the earlier objects first.
    private JsonNode call(String operation, Object request) throws IOException {
        var key = "step-" + steps++;
        var now = Instant.now();
        return ScopedValue.where(
                        CallAttempt.CURRENT,
                        new CallAttempt(key, new CallAttempt.Times(now, now, now), null, "payment:" + key))
                .call(() -> connector.call(operation, Json.of(request), key));
    }

    private String id(String operation, Object request) throws IOException {
        return call(operation, request).path("id").asText();
    }

    private String charge(String name, boolean present) throws IOException {
        return id("createPaymentIntent", new NewPaymentIntent(BigDecimal.TEN, "eur", name, "Tea", null, present));
    }

    private void checkOut(HttpClient browser, String name, @Nullable BigDecimal amount, String action)
            throws Exception {
        var customer = call(StripeCheckout.CUSTOMER, name).asText();
        var session = call(
                StripeCheckout.CREATE,
                new StripeCheckout.NewSession(
                        action, customer, amount, "eur", new Page("Tea", true, SHOP), SHOP, Instant.now()));
        var id = session.path("id").asText();
        browser.send(
                HttpRequest.newBuilder(URI.create(session.path("url").asText()))
                        .POST(HttpRequest.BodyPublishers.ofString("action=" + action))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
        call(StripeCheckout.LIST, new StripeCheckout.Query(action, customer, id, Instant.EPOCH));
        if (call(StripeCheckout.EXPIRE, id).path("state").asText().equalsIgnoreCase("succeeded")) {
            assertThat(call(StripeCheckout.KEEP_METHOD, id).asBoolean()).isTrue();
        }
    }

    private void sell() throws IOException {
        var payment = charge("stranger@example.com", false);
        var seller = id("createConnectedAccount", new NewConnectedAccount("eve@example.com", "express"));
        call("createAccountLink", new NewAccountLink(seller, SHOP, SHOP));
        call("accountStatus", seller);
        call(
                "transfer",
                Map.of(
                        "amount",
                        8,
                        "currency",
                        "eur",
                        "destination",
                        seller,
                        "paymentIntent",
                        payment,
                        Run.HINT,
                        "share"));
        call("refundStatus", id("refund", new NewRefund(payment, BigDecimal.ONE)));
    }

    @Test
    void everyRequestAndAnswerFitsStripesLibrary() throws Exception {
        try (var sandbox = Sandbox.start(Clock.systemUTC());
                var browser = HttpClient.newHttpClient()) {
            WIRE.stubFor(any(anyUrl()).willReturn(aResponse().proxiedFrom(sandbox.stripe())));
            for (var action : List.of("card", "decline", "debit", "dispute")) {
                checkOut(browser, "stranger@example.com", BigDecimal.TEN, action);
                checkOut(browser, "stranger", null, action);
            }
            for (var name : List.of("decline", "3ds", "sepa-debit")) {
                charge(name, true);
            }
            sell();
        }
        for (var event : WIRE.getAllServeEvents()) {
            var request = event.getRequest();
            models.check(
                    request.getMethod().value(),
                    request.getUrl(),
                    request.getBodyAsString(),
                    Json.parse(event.getResponse().getBodyAsString()));
        }

        // The library is older than this parameter:
        // https://docs.stripe.com/changelog/dahlia/2026-04-22/managed-payments
        assertThat(models.misfits).containsExactly("checkout.SessionCreate.managed_payments");
        assertThat(models.operations)
                .contains(
                        "CustomerCreate",
                        "CustomerUpdate",
                        "SetupIntentRetrieve",
                        "ChargeRetrieve",
                        "v2.core.AccountCreate");
    }

    @Test
    void inventedFieldsAndWrongTypesAreNoticed() throws Exception {
        models.check(
                "POST",
                "/v1/checkout/sessions",
                "mode=pay&line_items[0][cost]=1&expand[0]=url",
                Json.object().put("expires_at", "1").put("paid", true));

        assertThat(models.misfits)
                .containsExactlyInAnyOrder(
                        "checkout.SessionCreate.mode",
                        "checkout.SessionCreate.line_items.cost",
                        "checkout.SessionCreate expands url",
                        "checkout.Session.expires_at",
                        "checkout.Session.paid");
    }
}
