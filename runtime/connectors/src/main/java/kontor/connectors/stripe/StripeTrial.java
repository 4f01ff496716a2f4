package kontor.connectors.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.param.CustomerCreateParams;
import com.stripe.param.PaymentMethodCreateParams;
import com.stripe.param.SetupIntentCreateParams;
import com.stripe.param.SetupIntentCreateParams.MandateData;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Connector;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Plays each payment path through the connector, with Stripe's test payment methods (https://docs.stripe.com/testing). */
@ApiStatus.Internal
public final class StripeTrial {
    /** The version of Stripe's API that the connector asks for. */
    public static final String API_VERSION = Stripe.API_VERSION;

    private static final String GOOD_CARD = "pm_card_visa";
    private static final String TEST_IBAN = "DE89370400440532013000";
    private static final String LINK = "https://example.com/pay/trial";
    private static final BigDecimal AMOUNT = new BigDecimal("5.00");
    private static final int MOST_POSTPONEMENTS = 20;

    /** The end of a path. */
    public enum Verdict {
        WORKS,
        /** Stripe refuses a payment method that an account need not have. */
        UNAVAILABLE,
        FAILS
    }

    /** A path, and what has happened on it. */
    public record Result(String path, Verdict verdict, String found) {}

    @FunctionalInterface
    private interface Path {
        String play() throws StripeException, IOException, InterruptedException;
    }

    private final StripeConnector connector;
    private final StripeClient stripe;
    private final StripeErrors errors;
    private final Consumer<Result> report;
    private final String name = "kontor-doctor-" + UUID.randomUUID();
    private final Map<String, String> customers = new LinkedHashMap<>();
    private int steps;

    private StripeTrial(StripeSettings settings, Consumer<Result> report) {
        this.connector = new StripeConnector(settings, () -> "https://example.com");
        this.stripe = StripeConnector.client(
                settings, new StripePace(settings.requestsPerSecond(), System::nanoTime, Math::random));
        this.errors = new StripeErrors(settings.key());
        this.report = report;
    }

    /** Whether a key is one of Stripe's test keys, with which no money moves. */
    public static boolean isTestKey(String key) {
        return key.matches("(sk|rk)_test_\\S+");
    }

    /** Reports each path as it ends. Refused with KON-1001, before any request, unless the key is a test key. */
    public static void play(StripeSettings settings, Consumer<Result> report) {
        if (!isTestKey(settings.key())) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "the key for Stripe is not a test key, and these payments would be real; set KONTOR_STRIPE_KEY to a key that begins with sk_test_ or rk_test_");
        }
        new StripeTrial(settings, report).playAll();
    }

    private void playAll() {
        // A wrong key or address would fail every path alike.
        if (!play("customers", this::findCustomer)) {
            return;
        }
        play("card, customer absent", () -> charged(customerWith(GOOD_CARD), false, "succeeded"));
        play("card, customer present", () -> charged(customerWith(GOOD_CARD), true, "succeeded"));
        play("declined card", () -> declined("pm_card_chargeCustomerFail", false, ".+"));
        play(
                "3-D Secure, customer absent",
                () -> declined("pm_card_authenticationRequired", false, "authentication_required"));
        play(
                "3-D Secure, customer present",
                () -> declined("pm_card_authenticationRequired", true, "authentication_required"));
        play("repeated charge", this::chargeTwice);
        playDebit();
        play("refund", this::refund);
        play("page for a payment", () -> page(AMOUNT, false));
        play("page that also saves the method", () -> page(AMOUNT, true));
        play("page for a payment method", () -> page(null, true));
        play("daily comparisons", this::listAll);
        play("clean-up", this::deleteCustomers);
    }

    private boolean play(String path, Path steps) {
        var result = outcome(path, steps);
        report.accept(result);
        return result.verdict() == Verdict.WORKS;
    }

    private Result outcome(String path, Path steps) {
        try {
            return new Result(path, Verdict.WORKS, steps.play());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result(path, Verdict.FAILS, "it was interrupted");
        } catch (StripeException | IOException | RuntimeException e) {
            return new Result(
                    path, Verdict.FAILS, errors.mask(e instanceof KontorException ? e.toString() : e.getMessage()));
        }
    }

    private static void expect(boolean holds, String expected, Object found) throws IOException {
        if (!holds) {
            throw new IOException("expected " + expected + ", but Stripe's answer amounts to " + found);
        }
    }

    private JsonNode call(String operation, Object request, @Nullable String purpose)
            throws IOException, InterruptedException {
        var key = name + "-" + steps++;
        var now = Instant.now();
        var attempt = new CallAttempt(key, new CallAttempt.Times(now, now, now), null, purpose);
        for (int postponed = 0; ; postponed++) {
            try {
                return ScopedValue.where(CallAttempt.CURRENT, attempt)
                        .call(() -> connector.call(operation, Json.of(request), key));
            } catch (Connector.NotYet e) {
                if (postponed == MOST_POSTPONEMENTS) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(e.pause().toMillis());
            }
        }
    }

    // --- customers

    private String findCustomer() throws IOException, InterruptedException {
        for (var account : List.of(name, name + "@example.com")) {
            var id = call(StripeCheckout.CUSTOMER, account, null).asText();
            customers.put(account, id);
            var again = call(StripeCheckout.CUSTOMER, account, null).asText();
            expect(again.equals(id), "the same customer twice", id + " and " + again);
        }
        return "one is created and found again, by your own id and by address (API " + API_VERSION + ")";
    }

    private String customerWith(String card) throws StripeException {
        if (customers.get(card) instanceof String known) {
            return known;
        }
        var params = CustomerCreateParams.builder()
                .setDescription(name)
                .setPaymentMethod(card)
                .setInvoiceSettings(CustomerCreateParams.InvoiceSettings.builder()
                        .setDefaultPaymentMethod(card)
                        .build());
        var id = stripe.v1().customers().create(params.build()).getId();
        customers.put(card, id);
        return id;
    }

    private String deleteCustomers() throws StripeException {
        for (var id : Set.copyOf(customers.values())) {
            stripe.v1().customers().delete(id);
        }
        return "the customers of this trial are deleted; their test payments stay";
    }

    // --- charges and refunds

    private JsonNode charge(NewPaymentIntent wanted, String order) throws IOException, InterruptedException {
        return call("createPaymentIntent", wanted, "payment:" + name + "-" + order);
    }

    private JsonNode charge(String customer, boolean isPresent) throws IOException, InterruptedException {
        return charge(new NewPaymentIntent(AMOUNT, "eur", customer, name, null, isPresent), Integer.toString(steps));
    }

    private String charged(String customer, boolean isPresent, String status) throws IOException, InterruptedException {
        return described(charge(customer, isPresent), status);
    }

    private String described(JsonNode intent, String status) throws IOException, InterruptedException {
        expect(intent.path("status").asText().matches(status), "a payment that is " + status, intent);
        var id = intent.path("id").asText();
        return id + " is " + call("paymentStatus", id, null).path("status").asText();
    }

    private String declined(String card, boolean isPresent, String code)
            throws StripeException, IOException, InterruptedException {
        var intent = charge(customerWith(card), isPresent);
        var found = intent.path("declineCode").asText();
        expect(
                intent.path("status").asText().equals("declined") && found.matches(code),
                code.equals(".+") ? "a decline" : "a decline with " + code,
                intent);
        return "it is declined with " + found;
    }

    // The second step has another key, like a run after a restore.
    private String chargeTwice() throws StripeException, IOException, InterruptedException {
        var wanted = new NewPaymentIntent(AMOUNT, "eur", customerWith(GOOD_CARD), name);
        var first = charge(wanted, "twice").path("id");
        var second = charge(wanted, "twice").path("id");
        expect(first.equals(second), "one payment", first + " and " + second);
        return "the second request finds " + first.asText();
    }

    private void playDebit() {
        var setup = outcome("SEPA debit", this::saveDebit);
        if (setup.verdict() == Verdict.WORKS) {
            play(
                    setup.path(),
                    () -> described(
                            charge(
                                    new NewPaymentIntent(
                                            AMOUNT, "eur", customerWith(GOOD_CARD), name, setup.found(), true),
                                    "debit"),
                            "processing|succeeded"));
        } else {
            report.accept(new Result(setup.path(), Verdict.UNAVAILABLE, setup.found()));
        }
    }

    private String saveDebit() throws StripeException {
        var method = stripe.v1()
                .paymentMethods()
                .create(PaymentMethodCreateParams.builder()
                        .setType(PaymentMethodCreateParams.Type.SEPA_DEBIT)
                        .setSepaDebit(PaymentMethodCreateParams.SepaDebit.builder()
                                .setIban(TEST_IBAN)
                                .build())
                        .setBillingDetails(PaymentMethodCreateParams.BillingDetails.builder()
                                .setName(name)
                                .setEmail(name + "@example.com")
                                .build())
                        .build());
        var offline = MandateData.CustomerAcceptance.builder()
                .setType(MandateData.CustomerAcceptance.Type.OFFLINE)
                .build();
        stripe.v1()
                .setupIntents()
                .create(SetupIntentCreateParams.builder()
                        .setCustomer(customerWith(GOOD_CARD))
                        .setPaymentMethod(method.getId())
                        .addPaymentMethodType("sepa_debit")
                        .setMandateData(MandateData.builder()
                                .setCustomerAcceptance(offline)
                                .build())
                        .setConfirm(true)
                        .build());
        return method.getId();
    }

    private String refund() throws StripeException, IOException, InterruptedException {
        var intent = charge(customerWith(GOOD_CARD), false).path("id").asText();
        var refund = call("refund", new NewRefund(intent, BigDecimal.TWO), "refund:" + name)
                .path("id")
                .asText();
        var reversals = call(StripeRecords.REVERSALS, intent, null);
        expect(
                reversals.at("/refunds/0/reference").asText().equals(refund)
                        && reversals.at("/refunds/0/refund").asText().equals(name),
                "the refund " + refund + " with its metadata",
                reversals);
        return refund + " is "
                + call("refundStatus", refund, null).path("status").asText() + ", and counts in the payment's balance";
    }

    // --- pages and listings

    private String page(@Nullable BigDecimal amount, boolean savesMethod) throws IOException, InterruptedException {
        var customer = Objects.requireNonNull(customers.get(name));
        var link = name + "-" + steps;
        var now = Instant.now();
        var wanted = new StripeCheckout.NewSession(
                link,
                customer,
                amount,
                "eur",
                new CheckoutLink.Page(name, savesMethod, "https://example.com"),
                LINK,
                now.plus(Duration.ofHours(1)));
        var id = call(StripeCheckout.CREATE, wanted, null).path("id").asText();
        var listed = call(
                StripeCheckout.LIST,
                new StripeCheckout.Query(link, customer, null, now.minus(Duration.ofDays(1))),
                null);
        expect(listed.at("/items/0/id").asText().equals(id), "the session " + id + " in the listing", listed);
        call(StripeCheckout.EXPIRE, id, null);
        return "a session is created, found and expired";
    }

    private String listAll() throws IOException, InterruptedException {
        var now = Instant.now();
        for (var operation : List.of(StripeRecords.REFUNDS, StripeRecords.DISPUTES, StripeRecords.CHECKOUTS)) {
            call(operation, new StripeRecords.Range(now.minus(Duration.ofDays(1)), now, null), null);
        }
        return "refunds, disputes and completed sessions can be listed";
    }
}
