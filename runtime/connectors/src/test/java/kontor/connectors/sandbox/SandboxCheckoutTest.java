package kontor.connectors.sandbox;

import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.model.DisputeCollection;
import com.stripe.model.checkout.SessionCollection;
import com.stripe.net.ApiResource;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.Session;
import kontor.kernel.port.StripeCheckout.State;
import kontor.sdk.api.StripeApi;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checkout in the sandbox, through the real connector. */
class SandboxCheckoutTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String STRANGER = "stranger@example.com";
    private static final String NODE = "https://shop.example";
    private static final BigDecimal AMOUNT = new BigDecimal("29.90");

    private final List<Sandbox> started = new ArrayList<>();
    private volatile Instant now = Instant.now();
    private Path folder;
    private Sandbox sandbox;
    private StripeConnector stripe;

    @BeforeEach
    void start(@TempDir Path data) {
        folder = data;
        InstantSource time = () -> now;
        sandbox = Sandbox.start(time.withZone(ZoneOffset.UTC), folder, null);
        stripe =
                new StripeConnector(new StripeSettings("sandbox", sandbox.stripe(), Duration.ofMinutes(3)), () -> NODE);
        started.add(sandbox);
    }

    @AfterEach
    void stop() {
        started.forEach(Sandbox::close);
        started.clear();
    }

    private void restart() {
        stop();
        start(folder);
    }

    private <T> T call(String operation, Object request, String key, Class<T> reply) throws IOException {
        return Objects.requireNonNull(Json.as(stripe.call(operation, Json.of(request), key), reply));
    }

    private String customer() throws IOException {
        return call(StripeCheckout.CUSTOMER, STRANGER, "customer", String.class);
    }

    private Session open(@Nullable BigDecimal amount) throws IOException {
        var page = new CheckoutLink.Page("<b>Tea</b> & 100%", true, NODE + "/?\"><b>");
        var wanted = new StripeCheckout.NewSession(
                "o-1", customer(), amount, "eur", page, NODE + "/pay/t", now.plus(Duration.ofDays(7)));
        return call(StripeCheckout.CREATE, wanted, "open " + amount, Session.class);
    }

    private Session look(Session session) throws IOException {
        var query = new StripeCheckout.Query("o-1", customer(), session.id(), Instant.EPOCH);
        return call(StripeCheckout.LIST, query, "look", StripeCheckout.Sessions.class)
                .items()
                .getFirst();
    }

    private StripeApi.PaymentIntent charge(String customer) throws IOException {
        return call(
                "createPaymentIntent",
                new StripeApi.NewPaymentIntent(AMOUNT, "eur", customer, null),
                "charge",
                StripeApi.PaymentIntent.class);
    }

    private SandboxResponse choose(Session session, String action) {
        return sandbox.page("POST", session.id(), "action=" + action);
    }

    private String events() {
        var types = new ArrayList<String>();
        sandbox.deliverEvents(event -> types.add(event.path("type").asText()));
        return String.join(" ", types);
    }

    private JsonNode api(String path, String form) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(sandbox.stripe() + "/v1/" + path))
                .header("Authorization", "Bearer sandbox")
                .method(form.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(form));
        return Json.parse(
                HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    @ParameterizedTest
    @CsvSource({
        "card, 303, SUCCEEDED, SUCCEEDED, ''",
        "close, 200, SUCCEEDED, SUCCEEDED, ''",
        "3ds, 200, OPEN, OPEN, ''",
        "3ds-pass, 303, SUCCEEDED, SUCCEEDED, ''",
        "3ds-fail, 200, OPEN, OPEN, ''",
        "decline, 200, OPEN, OPEN, ''",
        "debit, 303, PROCESSING, SUCCEEDED, payment_intent.succeeded",
        "debit-fails, 303, PROCESSING, FAILED, payment_intent.payment_failed",
        "dispute, 303, SUCCEEDED, SUCCEEDED, charge.dispute.created",
        "nonsense, 400, OPEN, OPEN, ''"
    })
    void eachChoiceHasItsOutcomeAfterARestart(String action, int status, State first, State later, String event)
            throws Exception {
        var session = open(AMOUNT);
        assertThat(choose(session, action).status()).isEqualTo(status);
        restart();

        assertThat(open(AMOUNT).state()).as("the repeated step").isEqualTo(first);
        assertThat(events()).isEmpty();
        now = now.plusSeconds(60);
        assertThat(look(session).state()).isEqualTo(later);
        assertThat(events()).isEqualTo(event);
        assertThat(events()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ada-3ds@example.com, declined, authentication_required",
        "cus_3ds, declined, authentication_required",
        "k93dsx7, succeeded,",
        "Expired-Card-7, declined, expired_card",
        "decline, declined, generic_decline"
    })
    void aNameChoosesTheSavedCard(String customer, String status, String code) throws Exception {
        var charged = charge(customer);

        assertThat(charged.status()).isEqualTo(status);
        assertThat(charged.declineCode()).isEqualTo(code);
        assertThat(folder).isDirectoryNotContaining(Files::isDirectory);
    }

    @ParameterizedTest
    @CsvSource({"sepa-debit, succeeded", "sepa-fails@example.com, declined"})
    void aSavedDebitStaysPendingThroughARestart(String customer, String outcome) throws Exception {
        var id = charge(customer).id();
        now = now.plusSeconds(59);
        restart();

        assertThat(charge(customer).status()).isEqualTo("processing");
        now = now.plusSeconds(1);
        assertThat(call("paymentStatus", id, "poll", StripeApi.Standing.class).status())
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"5, card, succeeded", ", card, succeeded", ", 3ds-pass, declined", ", debit-fails, processing"})
    void aStrangerCanBeChargedOnlyOnceTheSavedMethodIsTheDefault(BigDecimal amount, String action, String status)
            throws Exception {
        assertThatThrownBy(() -> charge(STRANGER)).hasMessageContaining("no customer");
        var session = open(amount);
        choose(session, "decline");
        choose(session, action);
        assertThat(api("customers/" + customer(), "")
                        .at("/invoice_settings/default_payment_method")
                        .isNull())
                .isTrue();

        assertThat(call(StripeCheckout.KEEP_METHOD, session.id(), "keep", Boolean.class))
                .isTrue();
        restart();
        assertThat(charge("Stranger@example.com").status()).isEqualTo(status);
    }

    @Test
    void nodesThatShareTheFolderEitherExpireASessionOrTakeItsMoney() throws Exception {
        var paid = open(AMOUNT);
        var stale = open(BigDecimal.TEN);
        var first = sandbox;
        start(folder);

        call(StripeCheckout.EXPIRE, stale.id(), "expire", Session.class);
        assertThat(first.page("POST", stale.id(), "action=card").status()).isEqualTo(410);
        assertThat(first.page("POST", paid.id(), "action=card").body()).isEqualTo(NODE + "/pay/t/status");
        assertThat(choose(paid, "debit-fails").body()).contains("is complete");
        assertThat(call(StripeCheckout.EXPIRE, paid.id(), "expire", Session.class)
                        .state())
                .isEqualTo(State.SUCCEEDED);
    }

    @Test
    void aPageEscapesItsTextsAndExpiresAfterADay() throws Exception {
        var session = open(AMOUNT);

        assertThat(sandbox.page("GET", session.id(), "").body())
                .contains("&lt;b&gt;Tea&lt;/b&gt; &amp; 100%", "29.90 EUR", "No money moves")
                .doesNotContain("<b>", "<input");
        now = now.plus(Duration.ofDays(1));
        assertThat(choose(session, "card").status()).isEqualTo(410);
        assertThat(look(session).state()).isEqualTo(State.EXPIRED);
    }

    @ParameterizedTest
    @CsvSource({"1799, expires_at", "1800, ''", "86400, ''", "86401, expires_at"})
    void aSessionLastsFromHalfAnHourToADay(long seconds, String refused) throws Exception {
        var form = "mode=setup&currency=eur&success_url=" + NODE + "&expires_at=" + (now.getEpochSecond() + seconds);

        assertThat(api("checkout/sessions", form).at("/error/param").asText()).isEqualTo(refused);
    }

    @Test
    void lessThanFiftyCentsIsRefused() throws Exception {
        assertThatThrownBy(() -> open(new BigDecimal("0.49"))).hasMessageContaining("at least 0.50 EUR");
        assertThat(open(new BigDecimal("0.50")).state()).isEqualTo(State.OPEN);
    }

    @Test
    void aRefundIsRememberedAndMayBeRepeatedAfterARestart() throws Exception {
        var session = open(AMOUNT);
        choose(session, "card");
        var refund = new StripeApi.NewRefund(
                Objects.requireNonNull(look(session).completion()).intent(), AMOUNT);
        var given = call("refund", refund, "first", StripeApi.Refund.class);
        restart();

        assertThatThrownBy(() -> call("refund", refund, "second", StripeApi.Refund.class))
                .hasMessageContaining("unrefunded");
        assertThat(call("refund", refund, "first", StripeApi.Refund.class)).isEqualTo(given);
    }

    @Test
    void aDamagedFileIsAnOutageInsteadOfAnOutcome() throws Exception {
        var session = open(AMOUNT);
        Files.writeString(folder.resolve("sessions/damaged.json"), "{");
        restart();

        assertThatThrownBy(() -> look(session)).isInstanceOf(IOException.class).hasMessageContaining("KON-4236");
    }

    @Test
    void onlyTheLastRecordsAreKept() {
        var table = new SandboxTable<>(null, Integer.class);
        for (int i = 0; i <= SandboxTable.MAX_ROWS; i++) {
            table.put("row " + i, i);
        }

        assertThat(table.all()).hasSize(SandboxTable.MAX_ROWS).doesNotContain(0);
    }

    @Test
    void stripesModelsKnowEveryFieldOfTheAnswers() throws Exception {
        choose(open(AMOUNT), "dispute");
        choose(open(BigDecimal.ONE), "decline");
        choose(open(null), "debit");
        var sessions = api(
                "checkout/sessions?expand[0]=data.customer&expand[1]=data.setup_intent.payment_method"
                        + "&expand[2]=data.payment_intent.latest_charge.balance_transaction&expand[3]=data.payment_intent.payment_method",
                "");
        var disputes = api("disputes", "");

        assertThat(sessions.findValuesAsText("object")).contains("customer", "payment_method", "balance_transaction");
        assertThat(disputes.path("data")).hasSize(1);
        assertKept(
                sessions,
                Json.parse(ApiResource.GSON
                        .fromJson(Json.text(sessions), SessionCollection.class)
                        .toJson()),
                "");
        assertKept(
                disputes,
                Json.parse(ApiResource.GSON
                        .fromJson(Json.text(disputes), DisputeCollection.class)
                        .toJson()),
                "");
    }

    private static void assertKept(JsonNode sent, JsonNode read, String path) {
        assertThat(read.at(path).getNodeType()).as(path).isEqualTo(sent.getNodeType());
        sent.properties().forEach(field -> assertKept(field.getValue(), read, path + "/" + field.getKey()));
        for (int i = 0; sent.isArray() && i < sent.size(); i++) {
            assertKept(sent.get(i), read, path + "/" + i);
        }
    }

    @Test
    void aLinkFindsAStrangerWhoClosesTheTabAndChargesTheirCardNextTime() {
        var paysAtOnce = new Connector() {
            @Override
            public String name() {
                return stripe.name();
            }

            @Override
            public JsonNode call(String operation, JsonNode request, String key) throws Exception {
                var answer = stripe.call(operation, request, key);
                if (operation.equals(StripeCheckout.CREATE)) {
                    sandbox.page("POST", answer.path("id").asText(), "action=close");
                }
                return answer;
            }
        };

        rehearse(BuiltIn.class)
                .with(paysAtOnce)
                .when(
                        $.CheckoutLink.request,
                        CheckoutLink.Request.forOrder("o-1", STRANGER, AMOUNT).savingMethod())
                .after(Duration.ofDays(2))
                .when(
                        $.CheckoutLink.request,
                        CheckoutLink.Request.forOrder("o-2", STRANGER, AMOUNT)
                                .tryingSavedMethod(CheckoutLink.Presence.PRESENT))
                .thenNothingFails()
                .then(world ->
                        assertThat(world.sent($.CheckoutLink.closed)).hasSize(2).allMatch(CheckoutLink::isPaid));
        assertThat(sandbox.payments()).isEqualTo(2);
    }
}
