package kontor.connectors.stripe;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.matching;
import static com.github.tomakehurst.wiremock.client.WireMock.not;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.connectors.LoopbackWire;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.AccountLink;
import kontor.sdk.api.StripeApi.AccountStatus;
import kontor.sdk.api.StripeApi.ConnectedAccount;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Refund;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.api.StripeApi.Transfer;
import kontor.sdk.spi.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shapes are those of https://docs.stripe.com/api, shortened. */
@Tag("when-connectors-changes")
class StripeConnectorTest {
    private static final String KEY = "sk_test_not_to_be_seen";

    @RegisterExtension
    static final WireMockExtension STRIPE = LoopbackWire.extension();

    private static final NewPaymentIntent WANTED =
            new NewPaymentIntent(new BigDecimal("29.90"), "eur", "cus_1", "Invoice 7");

    private static StripeConnector patient(Duration timeout) {
        return new StripeConnector(new StripeSettings(KEY, STRIPE.baseUrl() + "/", timeout));
    }

    private static <T> T call(String operation, Object request, Class<T> reply) throws IOException {
        var answer = patient(Duration.ofMinutes(3)).call(operation, Json.of(request), "step-1");
        return Objects.requireNonNull(Json.as(answer, reply));
    }

    private static PaymentIntent pay() throws IOException {
        return call("createPaymentIntent", WANTED, PaymentIntent.class);
    }

    private static void customer(String id) {
        STRIPE.stubFor(get("/v1/customers/" + id)
                .willReturn(okJson("{\"id\":\"" + id + "\",\"object\":\"customer\",\"invoice_settings\":"
                        + "{\"default_payment_method\":\"pm_1\"}}")));
    }

    private static PaymentIntent payAnswered(ResponseDefinitionBuilder answer) throws IOException {
        customer("cus_1");
        STRIPE.stubFor(post("/v1/payment_intents").willReturn(answer));
        return pay();
    }

    private static ResponseDefinitionBuilder error(int status, String error) {
        return aResponse()
                .withStatus(status)
                .withHeader("Content-Type", "application/json")
                .withBody("{\"error\":{" + error + "}}");
    }

    @Test
    void aPaymentIsMadeAndConfirmedWithTheCustomersDefaultMethod() throws IOException {
        var paid = payAnswered(okJson("{\"id\":\"pi_1\",\"object\":\"payment_intent\",\"amount\":2990,"
                + "\"currency\":\"eur\",\"customer\":\"cus_1\",\"status\":\"succeeded\"}"));

        assertThat(paid).isEqualTo(new PaymentIntent("pi_1", "succeeded", new BigDecimal("29.90"), "cus_1", null));
        STRIPE.verify(postRequestedFor(urlPathEqualTo("/v1/payment_intents"))
                .withHeader("Authorization", equalTo("Bearer " + KEY))
                .withHeader("Idempotency-Key", equalTo("step-1"))
                .withRequestBody(containing("amount=2990"))
                .withRequestBody(containing("currency=eur"))
                .withRequestBody(containing("customer=cus_1"))
                .withRequestBody(containing("payment_method=pm_1"))
                .withRequestBody(containing("confirm=true"))
                .withRequestBody(containing("off_session=true"))
                .withRequestBody(containing("metadata[kontor_step]=step-1")));
    }

    @Test
    void aCustomerIsFoundByMailAddressOrByAnIdOfOurOwn() throws IOException {
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers"))
                .withQueryParam("email", equalTo("ada@example.com"))
                .willReturn(okJson("{\"object\":\"list\",\"data\":["
                        + "{\"id\":\"cus_2\",\"object\":\"customer\",\"invoice_settings\":{}},"
                        + "{\"id\":\"cus_3\",\"object\":\"customer\",\"default_source\":\"card_3\"}]}")));
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers/search"))
                .withQueryParam("query", equalTo("metadata['kontor']:'buyer \\'7\\''"))
                .willReturn(okJson("{\"object\":\"search_result\",\"data\":[{\"id\":\"cus_4\",\"object\":\"customer\","
                        + "\"invoice_settings\":{\"default_payment_method\":\"pm_4\"}}]}")));
        STRIPE.stubFor(post("/v1/payment_intents")
                .willReturn(okJson("{\"id\":\"pi_1\",\"amount\":2990,\"currency\":\"eur\",\"status\":\"succeeded\"}")));

        assertThat(call(
                                "createPaymentIntent",
                                new NewPaymentIntent(WANTED.amount(), "eur", "ada@example.com", null),
                                PaymentIntent.class)
                        .customer())
                .isEqualTo("ada@example.com");
        call(
                "createPaymentIntent",
                new NewPaymentIntent(WANTED.amount(), "eur", "buyer '7'", null),
                PaymentIntent.class);

        STRIPE.verify(postRequestedFor(anyUrl())
                .withRequestBody(containing("customer=cus_3"))
                .withRequestBody(containing("payment_method=card_3")));
        STRIPE.verify(postRequestedFor(anyUrl()).withRequestBody(containing("customer=cus_4")));
    }

    private static void searched(String customers) {
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers/search"))
                .willReturn(okJson("{\"object\":\"search_result\",\"data\":[" + customers + "]}")));
    }

    private static PaymentIntent payAsBuyer7() throws IOException {
        STRIPE.stubFor(post("/v1/payment_intents")
                .willReturn(okJson("{\"id\":\"pi_1\",\"amount\":2990,\"currency\":\"eur\",\"status\":\"succeeded\"}")));
        return call(
                "createPaymentIntent",
                new NewPaymentIntent(WANTED.amount(), "eur", "buyer-7", null),
                PaymentIntent.class);
    }

    @Test
    void aNewCustomerWhomSearchDoesNotKnowYetIsFound() throws IOException {
        searched("");
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers"))
                .withQueryParam("created[gte]", matching("\\d+"))
                .willReturn(okJson("{\"object\":\"list\",\"has_more\":false,\"data\":["
                        + "{\"id\":\"cus_8\",\"metadata\":{\"kontor\":\"buyer-8\"}},"
                        + "{\"id\":\"cus_7\",\"metadata\":{\"kontor\":\"buyer-7\"},"
                        + "\"invoice_settings\":{\"default_payment_method\":\"pm_7\"}}]}")));

        assertThat(payAsBuyer7().succeeded()).isTrue();
        STRIPE.verify(postRequestedFor(anyUrl()).withRequestBody(containing("payment_method=pm_7")));
    }

    @Test
    void aMailAddressIsTheSameInAnyCase() throws IOException {
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers"))
                .withQueryParam("email", equalTo("ada@example.com"))
                .willReturn(okJson("{\"object\":\"list\",\"data\":[]}")));
        searched("{\"id\":\"cus_1\",\"email\":\"Ada@Example.com\",\"invoice_settings\":"
                + "{\"default_payment_method\":\"pm_1\"}}");
        STRIPE.stubFor(post("/v1/payment_intents")
                .willReturn(okJson("{\"id\":\"pi_1\",\"amount\":2990,\"currency\":\"eur\",\"status\":\"succeeded\"}")));

        call(
                "createPaymentIntent",
                new NewPaymentIntent(WANTED.amount(), "eur", "ada@example.com", null),
                PaymentIntent.class);

        STRIPE.verify(postRequestedFor(anyUrl()).withRequestBody(containing("customer=cus_1")));
    }

    @Test
    void anIdThatDiffersByCaseIsSomebodyElses() {
        searched("{\"id\":\"cus_1\",\"metadata\":{\"kontor\":\"Buyer-7\"},\"invoice_settings\":"
                + "{\"default_payment_method\":\"pm_1\"}}");
        STRIPE.stubFor(get(urlPathEqualTo("/v1/customers")).willReturn(okJson("{\"object\":\"list\",\"data\":[]}")));

        assertRefused("KON-4214", StripeConnectorTest::payAsBuyer7, "no customer 'buyer-7'");
    }

    @Test
    void aCardThatSearchDoesNotKnowYetIsUsed() throws IOException {
        searched("{\"id\":\"cus_1\",\"invoice_settings\":{}}");
        customer("cus_1");

        assertThat(payAsBuyer7().succeeded()).isTrue();
        STRIPE.verify(postRequestedFor(anyUrl()).withRequestBody(containing("payment_method=pm_1")));
    }

    @Test
    void aCustomerWhoIsNotThereOrCannotPayIsRefused() {
        STRIPE.stubFor(
                get("/v1/customers/cus_1")
                        .willReturn(
                                error(
                                        404,
                                        "\"type\":\"invalid_request_error\",\"code\":\"resource_missing\",\"message\":\"No such customer\"")));
        assertRefused("KON-4214", StripeConnectorTest::pay, "no customer 'cus_1'");

        STRIPE.stubFor(get("/v1/customers/cus_1").willReturn(okJson("{\"id\":\"cus_1\",\"deleted\":true}")));
        assertRefused("KON-4214", StripeConnectorTest::pay, "no customer 'cus_1'");

        STRIPE.stubFor(get("/v1/customers/cus_1").willReturn(okJson("{\"id\":\"cus_1\",\"invoice_settings\":{}}")));
        assertRefused("KON-4214", StripeConnectorTest::pay, "no default payment method");
    }

    private static void assertRefused(
            String code, org.assertj.core.api.ThrowableAssert.ThrowingCallable call, String... words) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContainingAll(words)
                .hasMessageNotContaining(KEY);
    }

    @Test
    void aDeclinedCardIsAnAnswer() throws IOException {
        var declined = payAnswered(error(
                402,
                "\"type\":\"card_error\",\"code\":\"card_declined\",\"decline_code\":\"insufficient_funds\","
                        + "\"message\":\"Your card has insufficient funds.\",\"payment_intent\":{\"id\":\"pi_2\","
                        + "\"object\":\"payment_intent\",\"amount\":2990,\"currency\":\"eur\","
                        + "\"status\":\"requires_payment_method\"}"));

        assertThat(declined)
                .isEqualTo(new PaymentIntent(
                        "pi_2",
                        "declined",
                        new BigDecimal("29.90"),
                        "cus_1",
                        "Your card has insufficient funds.",
                        "insufficient_funds"));
    }

    @Test
    void aRefusalQuotesStripesMessageAndCode() {
        assertRefused(
                "KON-4220",
                () -> payAnswered(error(
                        400,
                        "\"type\":\"invalid_request_error\",\"code\":\"amount_too_small\","
                                + "\"message\":\"Amount must be at least 50 cents\"")),
                "createPaymentIntent",
                "amount_too_small",
                "at least 50 cents");
    }

    @Test
    void aKeyThatIsNotAcceptedIsForTheOperatorToFix() {
        assertRefused(
                "KON-4211",
                () -> payAnswered(error(
                        401,
                        "\"type\":\"invalid_request_error\",\"message\":\"Invalid API Key provided: " + KEY + "\"")),
                "HTTP 401",
                "***",
                "KONTOR_STRIPE_KEY");
        assertRefused(
                "KON-4211",
                () -> payAnswered(error(403, "\"type\":\"invalid_request_error\",\"message\":\"no\"")),
                "403");
    }

    @Test
    void anotherRequestUnderTheSameKeyIsForAPersonToLookAt() {
        assertRefused(
                "KON-4221",
                () -> payAnswered(error(400, "\"type\":\"idempotency_error\",\"message\":\"same parameters\"")),
                "same parameters");
    }

    @ParameterizedTest
    @ValueSource(ints = {409, 500, 502, 503})
    void theseStatusesAreTransient(int status) {
        assertThatThrownBy(() ->
                        payAnswered(error(status, "\"type\":\"api_error\",\"message\":\"try later " + KEY + "\"")))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining(Integer.toString(status))
                .hasMessageNotContaining(KEY);
        // The run retries, not the client.
        STRIPE.verify(1, postRequestedFor(anyUrl()));
    }

    @Test
    void tooManyRequestsPostponeTheCall() {
        assertThatThrownBy(() -> payAnswered(error(429, "\"code\":\"rate_limit\"")))
                .isInstanceOf(Connector.NotYet.class)
                .hasMessageContaining("429");
        STRIPE.verify(1, postRequestedFor(anyUrl()));
    }

    @Test
    void aSlowOrBrokenAnswerIsTransient() {
        STRIPE.stubFor(any(anyUrl()).willReturn(okJson("{}").withFixedDelay(60_000)));
        assertThatThrownBy(() -> patient(Duration.ofMillis(200)).call("createPaymentIntent", Json.of(WANTED), "step-1"))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageFindingMatch("timeout|timed out");
        assertThatThrownBy(() -> payAnswered(aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER)))
                .isExactlyInstanceOf(IOException.class);
    }

    @Test
    void anAccountIsOpenedAndAskedToTakeTransfers() throws IOException {
        STRIPE.stubFor(post("/v1/accounts")
                .willReturn(okJson("{\"id\":\"acct_1\",\"object\":\"account\",\"type\":\"express\"}")));

        assertThat(call(
                        "createConnectedAccount",
                        new NewConnectedAccount("eve@example.com", "express"),
                        ConnectedAccount.class))
                .isEqualTo(new ConnectedAccount("acct_1", "eve@example.com", "express"));
        STRIPE.verify(postRequestedFor(urlPathEqualTo("/v1/accounts"))
                .withHeader("Idempotency-Key", equalTo("step-1"))
                .withRequestBody(containing("type=express"))
                .withRequestBody(containing("email=eve%40example.com"))
                .withRequestBody(containing("capabilities[transfers][requested]=true"))
                .withRequestBody(containing("capabilities[card_payments][requested]=true")));
    }

    @Test
    void itsOwnerIsSentToStripeToBeOnboarded() throws IOException {
        STRIPE.stubFor(post("/v1/account_links")
                .willReturn(okJson("{\"object\":\"account_link\",\"url\":\"https://connect.example/setup/1\","
                        + "\"expires_at\":1793610300}")));

        assertThat(call(
                        "createAccountLink",
                        new NewAccountLink("acct_1", "https://acme.example/again", "https://acme.example/done"),
                        AccountLink.class))
                .isEqualTo(new AccountLink("https://connect.example/setup/1", Instant.ofEpochSecond(1_793_610_300)));
        // A link is valid for minutes, so each attempt creates a new one.
        STRIPE.verify(postRequestedFor(urlPathEqualTo("/v1/account_links"))
                .withHeader("Idempotency-Key", not(equalTo("step-1")))
                .withRequestBody(containing("account=acct_1"))
                .withRequestBody(containing("type=account_onboarding"))
                .withRequestBody(containing("refresh_url=https%3A%2F%2Facme.example%2Fagain"))
                .withRequestBody(containing("return_url=https%3A%2F%2Facme.example%2Fdone")));
    }

    @Test
    void anAccountSaysWhatItCanDoAndWhatIsMissing() throws IOException {
        STRIPE.stubFor(get("/v1/accounts/acct_1")
                .willReturn(okJson(
                        "{\"id\":\"acct_1\",\"object\":\"account\",\"capabilities\":{\"card_payments\":\"active\","
                                + "\"transfers\":\"pending\"},\"payouts_enabled\":false,"
                                + "\"requirements\":{\"currently_due\":[\"external_account\"]}}")));
        var status = call("accountStatus", "acct_1", AccountStatus.class);

        assertThat(status)
                .isEqualTo(new AccountStatus("acct_1", "pending", "active", false, List.of("external_account")));
        assertThat(status.takesTransfers()).isFalse();

        STRIPE.stubFor(get("/v1/accounts/acct_1").willReturn(okJson("{\"id\":\"acct_1\",\"object\":\"account\"}")));
        assertThat(call("accountStatus", "acct_1", AccountStatus.class).transfers())
                .isEqualTo("inactive");
    }

    @Test
    void moneyIsTransferred() throws IOException {
        STRIPE.stubFor(post("/v1/transfers")
                .willReturn(okJson("{\"id\":\"tr_1\",\"object\":\"transfer\",\"amount\":850,\"currency\":\"eur\"}")));

        assertThat(call("transfer", new NewTransfer(new BigDecimal("8.5"), "eur", "acct_1"), Transfer.class))
                .isEqualTo(new Transfer("tr_1", new BigDecimal("8.50"), "acct_1", "eur"));
        STRIPE.verify(postRequestedFor(anyUrl())
                .withHeader("Idempotency-Key", equalTo("step-1"))
                .withRequestBody(containing("amount=850"))
                .withRequestBody(containing("destination=acct_1")));
    }

    @Test
    void aPartOfAPaymentIsTransferredBeforeItsMoneyIsAvailable() throws IOException {
        STRIPE.stubFor(get("/v1/payment_intents/pi_1")
                .willReturn(okJson("{\"id\":\"pi_1\",\"latest_charge\":\"ch_1\",\"status\":\"succeeded\"}")));
        STRIPE.stubFor(get("/v1/payment_intents/pi_2").willReturn(okJson("{\"id\":\"pi_2\",\"latest_charge\":null}")));
        STRIPE.stubFor(post("/v1/transfers")
                .willReturn(okJson("{\"id\":\"tr_1\",\"object\":\"transfer\",\"amount\":850,\"currency\":\"eur\"}")));

        call("transfer", new NewTransfer(new BigDecimal("8.5"), "eur", "acct_1", "pi_1"), Transfer.class);

        STRIPE.verify(postRequestedFor(anyUrl()).withRequestBody(containing("source_transaction=ch_1")));
        assertRefused(
                "KON-4220",
                () -> call("transfer", new NewTransfer(BigDecimal.ONE, "eur", "acct_1", "pi_2"), Transfer.class),
                "pi_2",
                "taken no money");
    }

    @ParameterizedTest
    @CsvSource({
        "sek, 100000, sek, 100000, 8000",
        "sek, 100000, eur, 8733, 698",
        "eur, 10000, sek, 114500, 91600",
        "sek, 100000, isk, 1343280, 107400",
        "sek, 100000, kwd, 29345, 2340",
        "jpy, 1000, eur, 610, 48",
        "jpy, 1000, jpy, 1000, 80"
    })
    void aShareOfEightyIsInThePaymentsCurrencyAndConvertedAsThePaymentWas(
            String currency, long paid, String settledIn, long settled, String sent) throws IOException {
        STRIPE.stubFor(get("/v1/payment_intents/pi_1")
                .willReturn(okJson(
                        "{\"id\":\"pi_1\",\"latest_charge\":\"ch_1\",\"currency\":\"%s\"}".formatted(currency))));
        STRIPE.stubFor(get(WireMock.urlPathEqualTo("/v1/charges/ch_1"))
                .willReturn(okJson("""
                {"id":"ch_1","object":"charge","amount":%d,"currency":"%s",
                 "balance_transaction":{"id":"txn_1","object":"balance_transaction","amount":%d,"currency":"%s"}}""".formatted(paid, currency, settled, settledIn))));
        STRIPE.stubFor(post("/v1/transfers")
                .willReturn(okJson("{\"id\":\"tr_1\",\"object\":\"transfer\",\"amount\":%s,\"currency\":\"%s\"}"
                        .formatted(sent, settledIn))));
        var share = Map.of(
                "amount", 80, "currency", "eur", "destination", "acct_1", "paymentIntent", "pi_1", Run.HINT, "share");

        assertThat(call("transfer", share, Transfer.class).currency()).isEqualTo(settledIn);
        STRIPE.verify(postRequestedFor(anyUrl())
                .withFormParam("amount", equalTo(sent))
                .withFormParam("currency", equalTo(settledIn)));
    }

    @Test
    void aTransferOfMoneyThatIsNotAvailableYetGetsAHint() {
        STRIPE.stubFor(post("/v1/transfers")
                .willReturn(error(
                        400,
                        "\"type\":\"invalid_request_error\",\"code\":\"balance_insufficient\","
                                + "\"message\":\"You have insufficient available funds in your Stripe account.\"")));

        assertRefused(
                "KON-4220",
                () -> call("transfer", new NewTransfer(BigDecimal.ONE, "eur", "acct_1"), Transfer.class),
                "insufficient available funds",
                "name the payment in the transfer");
    }

    @Test
    void theStatusOfARefundOrAPaymentCanBeQueried() throws IOException {
        STRIPE.stubFor(
                get("/v1/refunds/re_1")
                        .willReturn(
                                okJson(
                                        "{\"id\":\"re_1\",\"object\":\"refund\",\"status\":\"pending\",\"pending_reason\":\"insufficient_funds\"}")));
        STRIPE.stubFor(
                get("/v1/refunds/re_2")
                        .willReturn(
                                okJson(
                                        "{\"id\":\"re_2\",\"object\":\"refund\",\"status\":\"failed\",\"failure_reason\":\"lost_or_stolen_card\"}")));
        STRIPE.stubFor(get("/v1/payment_intents/pi_1")
                .willReturn(okJson("{\"id\":\"pi_1\",\"status\":\"requires_payment_method\","
                        + "\"last_payment_error\":{\"message\":\"The bank has no such account.\"}}")));

        assertThat(call("refundStatus", "re_1", Standing.class))
                .isEqualTo(new Standing("re_1", "pending", "insufficient_funds"));
        assertThat(call("refundStatus", "re_2", Standing.class))
                .isEqualTo(new Standing("re_2", "failed", "lost_or_stolen_card"));
        assertThat(call("paymentStatus", "pi_1", Standing.class))
                .isEqualTo(new Standing("pi_1", "declined", "The bank has no such account."));
    }

    @Test
    void aRefundIsInTheCurrencyThatWasPaid() throws IOException {
        STRIPE.stubFor(get("/v1/payment_intents/pi_1")
                .willReturn(okJson("{\"id\":\"pi_1\",\"object\":\"payment_intent\",\"amount\":900,"
                        + "\"currency\":\"jpy\",\"status\":\"succeeded\"}")));
        STRIPE.stubFor(post("/v1/refunds")
                .willReturn(okJson("{\"id\":\"re_1\",\"object\":\"refund\",\"amount\":500,\"currency\":\"jpy\","
                        + "\"payment_intent\":\"pi_1\",\"status\":\"succeeded\"}")));

        assertThat(call("refund", new NewRefund("pi_1", new BigDecimal("500.00")), Refund.class))
                .isEqualTo(new Refund("re_1", "succeeded", new BigDecimal("500"), "pi_1"));
        STRIPE.verify(postRequestedFor(anyUrl())
                .withHeader("Idempotency-Key", equalTo("step-1"))
                .withRequestBody(containing("amount=500")));
    }

    @Test
    void withoutAKeyNothingIsCalled() {
        var none = new StripeConnector(null);
        STRIPE.stubFor(any(anyUrl()).willReturn(okJson("{}")));

        assertRefused("KON-4210", () -> none.call("createPaymentIntent", Json.of(WANTED), "step"), "KONTOR_STRIPE_KEY");
        STRIPE.verify(0, getRequestedFor(anyUrl()));
        assertThat(new StripeSettings(KEY, StripeSettings.DEFAULT_URL, Duration.ofSeconds(1)).toString())
                .doesNotContain(KEY);
    }

    @Test
    void anUnknownOperationIsRefused() {
        assertRefused("KON-4002", () -> call("steal", WANTED, PaymentIntent.class), "createPaymentIntent");
    }
}
