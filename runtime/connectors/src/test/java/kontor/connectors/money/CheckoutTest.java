package kontor.connectors.money;

import static kontor.connectors.money.FakeCheckout.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Connector;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.Completion;
import kontor.kernel.port.StripeCheckout.NewSession;
import kontor.kernel.port.StripeCheckout.Session;
import kontor.kernel.port.StripeCheckout.State;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.builtin.CheckoutLink.Page;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operations behind checkout links, against a Stripe that fails, lags and replays. */
@Tag("when-connectors-changes")
class CheckoutTest {
    private static final BigDecimal TEN = new BigDecimal("10.00");
    private static final String ADA = "ada@example.com";
    private static final Page PAGE = new Page("Tea", true, null);
    private static final Duration WEEK = Duration.ofDays(7);

    private final FakeCheckout stripe = new FakeCheckout();
    private final StripeConnector connector =
            new StripeConnector(new StripeSettings("sk_test", stripe.start(), Duration.ofMinutes(1)));
    private final ObjectNode ada = stripe.add("customer", "cus_1").put("email", ADA);
    private String step = "step-1";

    @AfterEach
    void stop() {
        stripe.close();
    }

    private <T> T call(String operation, Object request, Class<T> reply) throws IOException {
        return Objects.requireNonNull(Json.as(connector.call(operation, Json.of(request), step), reply));
    }

    private String create(@Nullable BigDecimal amount, Page page, Duration life) throws IOException {
        var wanted = new NewSession(
                "o-1",
                "cus_1",
                amount,
                "eur",
                page,
                "https://shop.example/pay/t",
                Instant.now().plus(life));
        return call(StripeCheckout.CREATE, wanted, Session.class).id();
    }

    private String create() throws IOException {
        return create(TEN, PAGE, WEEK);
    }

    private List<Session> list(@Nullable String known) throws IOException {
        var query = new StripeCheckout.Query("o-1", "cus_1", known, Instant.EPOCH);
        return call(StripeCheckout.LIST, query, StripeCheckout.Sessions.class).items();
    }

    private State expire(String id) throws IOException {
        return call(StripeCheckout.EXPIRE, id, Session.class).state();
    }

    private boolean keep(String id) throws IOException {
        return call(StripeCheckout.KEEP_METHOD, id, Boolean.class);
    }

    private String ensure(String name) throws IOException {
        return call(StripeCheckout.CUSTOMER, name, String.class);
    }

    private PaymentIntent charge(String name, @Nullable String method, @Nullable Boolean present) throws IOException {
        var now = Instant.now();
        var attempt = new CallAttempt("charge-1", new CallAttempt.Times(now, now, now), null, "payment:o-1");
        var wanted = new NewPaymentIntent(TEN, "eur", name, "Tea", method, present);
        return ScopedValue.where(CallAttempt.CURRENT, attempt)
                .call(() -> call("createPaymentIntent", wanted, PaymentIntent.class));
    }

    private Map<String, String> sent() {
        return Vendor.form(stripe.posted.getLast());
    }

    /** Completes a session with the method pm_1, and returns its intent. */
    private ObjectNode complete(String session, String kind, String status) {
        stripe.get(session).put("status", "complete").put(kind, "intent_1");
        method("pm_1");
        return stripe.add(kind, "intent_1")
                .put("status", status)
                .put("amount", 1000)
                .put("currency", "eur")
                .put("payment_method", "pm_1");
    }

    private ObjectNode pay(String session) {
        return complete(session, "payment_intent", "succeeded");
    }

    private ObjectNode method(String id) {
        return stripe.add("payment_method", id).put("customer", "cus_1").put("type", "card");
    }

    private ObjectNode saveAsDefault(String id) {
        ada.putObject("invoice_settings").put("default_payment_method", id);
        return method(id);
    }

    private String defaultMethod() {
        return ada.at("/invoice_settings/default_payment_method").asText();
    }

    @Test
    void aSessionAsksForTheExactAmountAndMarksItsIntent() throws IOException {
        create(TEN, new Page("🍵".repeat(300), true, "https://shop.example/zurück"), WEEK);

        assertThat(sent())
                .containsEntry("line_items[0][price_data][unit_amount]", "1000")
                .containsEntry("line_items[0][price_data][product_data][name]", "🍵".repeat(249) + "…")
                .containsEntry("adaptive_pricing[enabled]", "false")
                .containsEntry("managed_payments[enabled]", "false")
                .containsEntry("payment_intent_data[setup_future_usage]", "off_session")
                .containsEntry("payment_intent_data[metadata][kontor_link]", "o-1")
                .containsEntry("payment_intent_data[metadata][kontor_for]", "payment:o-1")
                .containsEntry("success_url", "https://shop.example/pay/t/status")
                .containsEntry("cancel_url", "https://shop.example/zur%C3%BCck")
                .doesNotContainKey("expires_at");
    }

    @ParameterizedTest
    @CsvSource({"-5, 40", "30, 40", "120, 120"})
    void aSessionEndsWithItsLinkButLastsAsLongAsStripeDemands(int ofLink, int ofSession) throws IOException {
        long least = Instant.now().plus(Duration.ofMinutes(ofSession)).getEpochSecond();
        create(TEN, PAGE, Duration.ofMinutes(ofLink));

        assertThat(Long.parseLong(sent().getOrDefault("expires_at", "0"))).isBetween(least, least + 120);
    }

    @ParameterizedTest
    @ValueSource(strings = {"P7D", "PT1H"})
    void aLostAnswerLeavesOneSessionEvenIfTheParametersChange(Duration life) throws IOException {
        stripe.answersAreLost = true;
        assertThatIOException().isThrownBy(this::create);
        stripe.answersAreLost = false;

        assertThat(List.of(create(TEN, PAGE, life))).isEqualTo(stripe.idsWith("status", "open"));
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILS", "REFUSED"})
    void aSavedErrorAndThenALostAnswerLeaveOneSession(FakeStripe.Fate fate) throws IOException {
        stripe.fates.add(fate);
        assertThatThrownBy(this::create).hasMessageContaining("createCheckout");
        var unheard = create();

        assertThat(create()).isEqualTo(unheard);
        assertThat(stripe.idsWith("status", "open")).containsExactly(unheard);
    }

    @Test
    void aSessionThatStripeCompletesAfterItsErrorIsUsed() throws IOException {
        stripe.fates.add(FakeStripe.Fate.FAILS);
        assertThatIOException().isThrownBy(this::create);
        stripe.reconcile();

        assertThat(List.of(create())).isEqualTo(stripe.idsWith("status", "open"));
    }

    @Test
    void aReplayedSessionThatHasExpiredIsReplaced() throws IOException {
        expire(create());

        assertThat(List.of(create())).isEqualTo(stripe.idsWith("status", "open"));
    }

    @Test
    void expiringReportsHowASessionHasEnded() throws IOException {
        var id = create();
        stripe.next.put("POST /v1/checkout/sessions/" + id + "/expire", refusal(400, ""));
        assertThatIOException().isThrownBy(() -> expire(id)).withMessageContaining("cannot expire");
        assertThat(List.of(expire(id), expire(id), expire("cs_unknown"))).containsOnly(State.EXPIRED);

        step = "step-2";
        var paid = create();
        pay(paid);
        assertThat(expire(paid)).isEqualTo(State.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({
        "succeeded, SUCCEEDED",
        "processing, PROCESSING",
        "requires_action, PROCESSING",
        "requires_payment_method, FAILED",
        "canceled, FAILED"
    })
    void aCompleteSessionIsInTheStateOfItsIntent(String status, State state) throws IOException {
        complete(create(), "payment_intent", status);

        assertThat(list(null)).extracting(Session::state).containsExactly(state);
    }

    @ParameterizedTest
    @CsvSource({
        "payment_intent, display_bank_transfer_instructions, hosted_instructions_url, https://stripe.example/how",
        "payment_intent, multibanco_display_details, hosted_voucher_url, https://stripe.example/how",
        "setup_intent, verify_with_microdeposits, hosted_verification_url, https://stripe.example/how",
        "payment_intent, redirect_to_url, url, ''"
    })
    void anIntentThatWaitsForTheCustomerNamesItsInstructions(String kind, String action, String field, String page)
            throws IOException {
        complete(create(), kind, "requires_action")
                .putObject("next_action")
                .putObject(action)
                .put(field, "https://stripe.example/how");

        assertThat(list(null)).extracting(Session::url).containsExactly(page);
    }

    @Test
    void aChargeThatAnEarlierReleaseHasSentInAnotherFormIsFoundAndNotRepeated() throws IOException {
        saveAsDefault("pm_1").put("type", "card");
        stripe.answer(
                "POST /v1/payment_intents",
                Map.of(),
                "amount=1000&customer=cus_1&automatic_payment_methods[enabled]=true&metadata[kontor_step]=charge-1",
                "charge-1");

        assertThat(charge(ADA, null, true).status()).isEqualTo("succeeded");
        assertThat(stripe.made()).isOne();
    }

    @Test
    void aFailedDebitKeepsStripesCode() throws IOException {
        complete(create(), "payment_intent", "requires_payment_method")
                .putObject("last_payment_error")
                .put("code", "account_closed")
                .put("message", "Closed.");

        assertThat(list(null).getFirst().completion())
                .usingRecursiveComparison()
                .withComparatorForType(BigDecimal::compareTo, BigDecimal.class)
                .isEqualTo(new Completion("intent_1", TEN, "eur", true, "Closed.", "account_closed"));
        assertThat(call("paymentStatus", "intent_1", Standing.class).declineCode())
                .isEqualTo("account_closed");
    }

    @Test
    void anOlderSessionIsFoundBehindPagesOfOthers() throws IOException {
        var id = create();
        stripe.bury(250);

        assertThat(list(null)).extracting(Session::id).containsExactly(id);
    }

    @Test
    void aRefundedSessionIsListedOnlyIfItIsTheKnownOne() throws IOException {
        var id = create();
        pay(id).putObject("latest_charge")
                .put("id", "ch_1")
                .put("object", "charge")
                .put("refunded", true);

        assertThat(list(null)).isEmpty();
        assertThat(list(id)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedOrderTakesTheMoneyOfALostLinkUnlessItWasRefunded(boolean isRefunded) throws IOException {
        var lost = pay(create())
                .put("customer", "cus_1")
                .put("latest_charge", "ch_1")
                .put("created", Instant.now().getEpochSecond());
        lost.putObject("metadata").put("kontor_for", "payment:o-1");
        stripe.add("charge", "ch_1").put("refunded", isRefunded);
        saveAsDefault("pm_2");

        assertThat(charge(ADA, null, false).id().equals("intent_1")).isNotEqualTo(isRefunded);
    }

    @Test
    void aDeletedCustomerKeepsTheirPaymentButGetsNoSession() throws IOException {
        var id = create();
        pay(id);
        stripe.objects.remove(ada);

        assertThat(list(id)).extracting(Session::state).containsExactly(State.SUCCEEDED);
        assertThat(keep(id)).isFalse();
        assertThatThrownBy(this::create).hasFieldOrPropertyWithValue("code", "KON-4214");
    }

    @ParameterizedTest
    @CsvSource({"acme, acme", "eve@example.com, eve@example.com", "eve@example.com, Eve@Example.com"})
    void aCustomerIsCreatedOnceWhileSearchLags(String name, String again) throws IOException {
        var id = ensure(name);
        step = "step-2";

        assertThat(ensure(again)).isEqualTo(id);
    }

    @Test
    void aCustomerWhoWasDeletedIsCreatedAgain() throws IOException {
        stripe.objects.remove(stripe.get(ensure("acme")));

        assertThat(List.of("cus_1", ensure("acme"))).isEqualTo(stripe.idsWith("object", "customer"));
    }

    @Test
    void aThrottledSearchCreatesNobody() {
        stripe.next.put("GET /v1/customers/search", refusal(429, "rate_limit"));

        assertThatThrownBy(() -> ensure("acme")).isInstanceOf(Connector.NotYet.class);
        assertThat(stripe.posted).isEmpty();
    }

    @Test
    void anAddressThatAPayerHasTypedDoesNotMakeThemItsOwner() throws IOException {
        stripe.get(ensure("acme")).put("email", ADA);

        assertThat(ensure(ADA)).isEqualTo("cus_1");
    }

    @ParameterizedTest
    @ValueSource(strings = {ADA, "ada"})
    void aReplacedCardIsChargedAtOnceAlthoughCustomersShareTheName(String name) throws IOException {
        saveAsDefault("pm_old");
        stripe.indexed.addAll(List.of(stripe.add("customer", "cus_2").put("email", ADA), ada.deepCopy()));
        assertThat(ensure(name)).isEqualTo("cus_1");
        var id = create(null, PAGE, WEEK);
        complete(id, "setup_intent", "succeeded");

        assertThat(keep(id)).isTrue();
        charge(name, null, null);
        assertThat(sent()).containsEntry("payment_method", "pm_1");
    }

    @Test
    void aMethodThatIsNotAttachedLeavesTheDefault() throws IOException {
        saveAsDefault("pm_old");
        var id = create();
        pay(id);
        stripe.get("pm_1").putNull("customer");

        assertThat(keep(id)).isFalse();
        assertThat(defaultMethod()).isEqualTo("pm_old");
    }

    @ParameterizedTest
    @CsvSource({
        "payment_intent, latest_charge, charge, ideal",
        "setup_intent, latest_attempt, setup_attempt, bancontact"
    })
    void aBankRedirectLeavesItsSepaDebitAsTheDefault(String kind, String attempt, String object, String type)
            throws IOException {
        var id = create();
        complete(id, kind, "succeeded")
                .putObject(attempt)
                .put("id", "attempt_1")
                .put("object", object)
                .putObject("payment_method_details")
                .putObject(type)
                .put("generated_sepa_debit", "pm_sepa");
        method("pm_sepa");

        assertThat(keep(id)).isTrue();
        assertThat(defaultMethod()).isEqualTo("pm_sepa");
    }

    @Test
    void aSlowDebitDoesNotDisplaceANewerDefault() throws IOException {
        var id = create();
        pay(id);
        saveAsDefault("pm_newer");

        assertThat(keep(id)).isTrue();
        assertThat(defaultMethod()).isEqualTo("pm_newer");
    }

    @Test
    void aCardThatIsNotTheDefaultIsChargedOnlyByName() throws IOException {
        method("pm_2");
        stripe.add("customer", "cus_2").put("email", ADA);

        assertThatThrownBy(() -> charge(ADA, null, null)).hasFieldOrPropertyWithValue("code", "KON-4214");
        charge(ADA, "pm_2", null);
        assertThat(sent()).containsEntry("customer", "cus_1").containsEntry("payment_method", "pm_2");
    }

    @Test
    void aChargeWithoutALinkHasTheFormThatEarlierReleasesSent() throws IOException {
        saveAsDefault("pm_1");
        charge(ADA, null, null);

        assertThat(stripe.posted)
                .containsExactly(
                        "confirm=true&amount=1000&metadata[kontor_step]=charge-1&metadata[kontor_for]=payment%3Ao-1"
                                + "&off_session=true&description=Tea&currency=eur&payment_method=pm_1&customer=cus_1");
    }

    @ParameterizedTest
    @CsvSource({
        "card, true, error_on_requires_action, off_session",
        "card, false, off_session, error_on_requires_action",
        "sepa_debit, true, off_session, error_on_requires_action"
    })
    void onlyTheCardOfAPresentCustomerIsChargedOnSession(String type, boolean present, String set, String unset)
            throws IOException {
        saveAsDefault("pm_1").put("type", type);
        charge(ADA, null, present);

        assertThat(sent())
                .containsEntry(set, "true")
                .containsEntry("metadata[kontor_link]", "o-1")
                .doesNotContainKey(unset);
    }

    @ParameterizedTest
    @CsvSource({
        "card_declined, insufficient_funds, insufficient_funds, No.",
        "expired_card, , expired_card, No.",
        "authentication_required, authentication_not_handled, authentication_required, The bank asks for authentication."
    })
    void aDeclineHasTheBanksCodeOrElseStripes(String code, @Nullable String ofBank, String expected, String text)
            throws IOException {
        saveAsDefault("pm_1");
        var decline = refusal(402, code);
        decline.body()
                .withObject("/error")
                .put("type", "card_error")
                .put("decline_code", ofBank)
                .put("message", "No.");
        stripe.next.put("POST /v1/payment_intents", decline);

        assertThat(charge(ADA, null, true))
                .extracting(PaymentIntent::status, PaymentIntent::declineCode, PaymentIntent::error)
                .containsExactly("declined", expected, text);
    }
}
