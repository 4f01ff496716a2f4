package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import kontor.connectors.LoopbackWire;
import kontor.kernel.model.Json;
import kontor.sdk.api.StripeApi.AccountLink;
import kontor.sdk.api.StripeApi.ConnectedAccount;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new platform, as https://docs.stripe.com/connect/accounts-v2/account-creation describes it. */
@Tag("when-connectors-changes")
class AccountsV2Test {
    private static final String ACCOUNTS = "/v2/core/accounts";
    private static final NewConnectedAccount EVE = new NewConnectedAccount("eve@example.com", "express");
    private static final NewAccountLink LINK =
            new NewAccountLink("acct_2", "https://acme.example/again", "https://acme.example/done");

    @RegisterExtension
    static final WireMockExtension STRIPE = LoopbackWire.extension();

    private static ResponseDefinitionBuilder error(int status, @Nullable String code, String message) {
        var error = Json.object()
                .put("type", "invalid_request_error")
                .put("code", code)
                .put("message", message);
        return jsonResponse(Json.text(Json.object().set("error", error)), status);
    }

    private static JsonNode call(String operation, Object request) throws IOException {
        return new StripeConnector(new StripeSettings("sk_test", STRIPE.baseUrl(), Duration.ofMinutes(3)))
                .call(operation, Json.of(request), "step-1");
    }

    @BeforeEach
    void platform() {
        STRIPE.stubFor(post("/v1/accounts")
                .willReturn(error(400, null, "Stripe no longer recommends Accounts v1 for new Connect integrations.")
                        .withHeader("Idempotent-Replayed", "true")));
        STRIPE.stubFor(post("/v1/account_links").willReturn(error(400, null, "Not for this account.")));
        STRIPE.stubFor(get("/v1/account").willReturn(okJson("{\"object\":\"account\",\"country\":\"DE\"}")));
        STRIPE.stubFor(post(ACCOUNTS).willReturn(okJson("{\"id\":\"acct_2\",\"object\":\"v2.core.account\"}")));
    }

    @ParameterizedTest
    @CsvSource({"express, express, application", "custom, none, application", "standard, full, stripe"})
    void eachTypeIsOpenedAsItsEquivalentInThePlatformsCountry(String type, String dashboard, String collector)
            throws IOException {
        assertThat(call("createConnectedAccount", new NewConnectedAccount("eve@example.com", type)))
                .isEqualTo(Json.of(new ConnectedAccount("acct_2", "eve@example.com", type)));

        STRIPE.verify(
                1,
                postRequestedFor(urlPathEqualTo(ACCOUNTS))
                        .withHeader("Idempotency-Key", equalTo("step-1~v2"))
                        .withRequestBody(equalToJson("""
                        {"contact_email":"eve@example.com","dashboard":"%s","identity":{"country":"de"},
                         "defaults":{"responsibilities":{"fees_collector":"%s","losses_collector":"%s"}},
                         "configuration":{"merchant":{"capabilities":{"card_payments":{"requested":true}}},
                          "recipient":{"capabilities":{"stripe_balance":{"stripe_transfers":{"requested":true}}}}},
                         "metadata":{"kontor_step":"step-1"}}""".formatted(dashboard, collector, collector))));
    }

    @Test
    void anotherRefusalOfTheFirstVersionIsFinal() {
        STRIPE.stubFor(post("/v1/accounts").willReturn(error(400, "email_invalid", "Invalid email address")));

        assertThatThrownBy(() -> call("createConnectedAccount", EVE)).hasMessageContaining("email_invalid");
        STRIPE.verify(0, postRequestedFor(urlPathEqualTo(ACCOUNTS)));
    }

    @Test
    void aKeyThatMayNotReadThePlatformsCountryIsToldSo() {
        STRIPE.stubFor(get("/v1/account").willReturn(error(403, null, "No permission.")));
        STRIPE.stubFor(post(ACCOUNTS).willReturn(error(400, "identity_country_required", "A country is required.")));

        assertThatThrownBy(() -> call("createConnectedAccount", EVE))
                .hasMessageEndingWith("let the key read the platform's own account");
    }

    @Test
    void aKeyThatStripeKnowsFromAnotherRequestLeadsToThatAccount() throws IOException {
        STRIPE.stubFor(post(ACCOUNTS).willReturn(error(400, "idempotency_error", "Other parameters.")));
        STRIPE.stubFor(get(urlPathEqualTo("/v1/accounts")).willReturn(okJson("{\"object\":\"list\",\"data\":[]}")));
        STRIPE.stubFor(get(urlPathEqualTo(ACCOUNTS)).willReturn(okJson("""
                {"data":[{"id":"acct_3","object":"v2.core.account","metadata":{"kontor_step":"step-1"}}]}""")));

        assertThat(call("createConnectedAccount", EVE).path("id").asText()).isEqualTo("acct_3");
    }

    @Test
    void aLinkIsForTheConfigurationsThatTheAccountHas() throws IOException {
        STRIPE.stubFor(get(ACCOUNTS + "/acct_2").willReturn(okJson("""
                {"id":"acct_2","object":"v2.core.account","applied_configurations":["recipient"]}""")));
        STRIPE.stubFor(
                post("/v2/core/account_links").withRequestBody(equalToJson("""
                        {"account":"acct_2","use_case":{"type":"account_onboarding","account_onboarding":{
                         "configurations":["recipient"],"refresh_url":"https://acme.example/again",
                         "return_url":"https://acme.example/done"}}}""")).willReturn(okJson("""
                        {"object":"v2.core.account_link","url":"https://connect.example/2","expires_at":"2026-11-02T09:10:00.000Z"}""")));

        assertThat(call("createAccountLink", LINK))
                .isEqualTo(
                        Json.of(new AccountLink("https://connect.example/2", Instant.parse("2026-11-02T09:10:00Z"))));
    }

    @Test
    void aPlatformWithoutTheSecondVersionSeesTheRefusalOfTheFirst() {
        STRIPE.stubFor(get(ACCOUNTS + "/acct_2").willReturn(error(400, "accounts_v2_access_blocked", "Not enabled.")));

        assertThatThrownBy(() -> call("createAccountLink", LINK)).hasMessageEndingWith("Not for this account.");
    }
}
