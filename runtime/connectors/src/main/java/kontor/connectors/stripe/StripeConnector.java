package kontor.connectors.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.net.LiveStripeResponseGetter;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import kontor.connectors.OnFirstUse;
import kontor.connectors.Spending;
import kontor.connectors.stripe.StripePace.Lane;
import kontor.kernel.model.Json;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Connector;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi.NewAccountLink;
import kontor.sdk.api.StripeApi.NewConnectedAccount;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.NewRefund;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stripe. Each object is created once per step (see {@link IdempotentCreate}); the client never retries, the run does. Objects
 * carry the step's key as the metadata {@code kontor_step}, so that a person can find them.
 */
public final class StripeConnector implements Connector {
    /** The name by which rules call it. */
    public static final String NAME = "stripe";

    private static final Logger LOG = LoggerFactory.getLogger(StripeConnector.class);

    private static final Set<String> READS = Set.of(
            "paymentStatus",
            "refundStatus",
            "accountStatus",
            "hasPaymentMethod",
            StripeCheckout.ADDRESS,
            StripeCheckout.LIST,
            StripeRecords.DISPUTE,
            StripeRecords.DISPUTES,
            StripeRecords.REFUNDS,
            StripeRecords.REVERSALS,
            StripeRecords.CHECKOUTS);

    private static final Set<String> CREATES =
            Set.of("createPaymentIntent", "refund", "transfer", "createConnectedAccount");
    private final @Nullable Supplier<Account> account;
    private final Supplier<String> address;

    private record Account(
            Payments payments,
            ConnectedAccounts accounts,
            Customers customers,
            Checkouts checkouts,
            SavedMethods methods,
            AccountRecords records,
            StripeErrors errors,
            StripePace pace) {}

    /** Creates a connector that has no address for checkout links. */
    public StripeConnector(@Nullable StripeSettings settings) {
        this(settings, () -> {
            throw new KontorException(
                    Code.NO_PLACE_FOR_FILES,
                    "a checkout link needs the node's address; give it to the StripeConnector");
        });
    }

    /**
     * Creates the connector. With null settings, every call is refused (KON-4210).
     *
     * @param address the node's public URL, without a trailing slash
     */
    public StripeConnector(@Nullable StripeSettings settings, Supplier<String> address) {
        this.address = address;
        account = settings == null ? null : OnFirstUse.of(() -> account(settings));
    }

    private static Account account(StripeSettings settings) {
        var pace = new StripePace(settings.requestsPerSecond(), System::nanoTime, Math::random);
        var stripe = client(settings, pace);
        var errors = new StripeErrors(settings.key());
        return new Account(
                new Payments(stripe, errors),
                new ConnectedAccounts(stripe),
                new Customers(stripe),
                new Checkouts(stripe, errors),
                new SavedMethods(stripe),
                new AccountRecords(stripe),
                errors,
                pace);
    }

    static StripeClient client(StripeSettings settings, StripePace pace) {
        return new StripeClient(
                new LiveStripeResponseGetter(new ClientOptions(settings), new StripeHttp(settings.timeout(), pace)));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean reads(String operation) {
        return READS.contains(operation);
    }

    /**
     * {@code createPaymentIntent}, {@code refund}, {@code createConnectedAccount}, {@code createAccountLink}, {@code transfer}:
     * the records of {@link kontor.sdk.api.StripeApi}. {@code paymentStatus}, {@code refundStatus}, {@code accountStatus}: an id.
     * Checkout links use the operations of {@link StripeCheckout}.
     * Refused with KON-4210 (not configured), KON-4211 (the key is not accepted), KON-4213 (the amount), KON-4214 (the customer),
     * KON-4220 (Stripe refuses), KON-4221 (another request under this key), KON-4002 (another operation). A declined card is an
     * answer, not a refusal. A call beyond the rate, or one that gets a 429, is postponed.
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws IOException {
        if (operation.equals(StripeCheckout.ADDRESS)) {
            required();
            return Json.of(address.get());
        }
        var lane = lane(operation, request);
        if (!CREATES.contains(operation)) {
            return ask(operation, lane, called -> answer(called, operation, request, idempotencyKey));
        }
        return Spending.once(
                "Stripe",
                idempotencyKey,
                attempt -> ask(operation, lane, called -> create(called, operation, request, attempt)));
    }

    private static Lane lane(String operation, JsonNode request) {
        if (StripeCheckout.CUSTOMER_WAITS.orElse(false)
                || request.path("present").asBoolean()) {
            return Lane.CUSTOMER;
        }
        return CREATES.contains(operation) ? Lane.MONEY : Lane.OTHER;
    }

    @FunctionalInterface
    private interface Request {
        Object to(Account account) throws StripeException, IOException;
    }

    private JsonNode ask(String operation, Lane lane, Request request) throws IOException {
        var called = required();
        called.pace().enter(lane);
        try {
            return ScopedValue.where(StripeHttp.LANE, lane).call(() -> answered(called, operation, lane, request));
        } finally {
            called.pace().leave(lane);
        }
    }

    private static JsonNode answered(Account called, String operation, Lane lane, Request request) throws IOException {
        try {
            return Json.of(request.to(called));
        } catch (StripeException e) {
            throw refusal(called, operation, lane, e);
        } catch (RuntimeException e) {
            // The library wraps the failure of a listing's later page.
            if (e.getCause() instanceof StripeException cause) {
                throw refusal(called, operation, lane, cause);
            }
            throw e;
        }
    }

    private static RuntimeException refusal(Account called, String operation, Lane lane, StripeException e)
            throws IOException {
        if (StripeErrors.isRateLimited(e)) {
            return called.pace().refused(lane);
        }
        var refusal = called.errors().refusal(operation, e);
        // The built-in rules store such a refusal and go on, so no failed run would show it.
        if ((CREATES.contains(operation) || operation.equals("paymentStatus"))
                && Code.STRIPE_REFUSED.is(refusal.code())) {
            LOG.warn("{}", refusal.toString());
        }
        return refusal;
    }

    private static Object create(Account called, String operation, JsonNode request, CallAttempt attempt)
            throws StripeException, IOException {
        return switch (operation) {
            case "createPaymentIntent" -> called.payments().pay(given(request, NewPaymentIntent.class), attempt);
            case "refund" -> called.payments().refund(given(request, NewRefund.class), attempt);
            case "transfer" ->
                called.accounts().transfer(given(request, NewTransfer.class), request.has(Run.HINT), attempt);
            default -> called.accounts().open(given(request, NewConnectedAccount.class), attempt);
        };
    }

    private Object answer(Account called, String operation, JsonNode request, String key)
            throws StripeException, IOException {
        var payments = called.payments();
        var accounts = called.accounts();
        return switch (operation) {
            case "paymentStatus" -> payments.payment(request.asText());
            case "hasPaymentMethod" -> called.customers().canPay(request.asText());
            case "refundStatus" -> payments.refund(request.asText());
            case "createAccountLink" -> accounts.link(given(request, NewAccountLink.class));
            case "accountStatus" -> accounts.status(request.asText());
            case StripeCheckout.CUSTOMER -> called.customers().ensure(request.asText());
            case StripeCheckout.CREATE ->
                called.checkouts().create(given(request, StripeCheckout.NewSession.class), key);
            case StripeCheckout.LIST -> called.checkouts().list(given(request, StripeCheckout.Query.class));
            case StripeCheckout.EXPIRE -> called.checkouts().expire(request.asText());
            case StripeCheckout.KEEP_METHOD -> called.methods().keep(request.asText());
            case StripeRecords.DISPUTE -> called.records().dispute(request.asText());
            case StripeRecords.DISPUTES -> called.records().disputes(given(request, StripeRecords.Range.class));
            case StripeRecords.REFUNDS -> called.records().refunds(given(request, StripeRecords.Range.class));
            case StripeRecords.REVERSALS -> called.records().reversals(request.asText());
            case StripeRecords.CHECKOUTS ->
                called.records().checkouts(given(request, StripeRecords.Range.class), address);
            default ->
                throw Connector.unknownOperation(
                        NAME,
                        operation,
                        "createPaymentIntent, paymentStatus, refund, refundStatus, createConnectedAccount,"
                                + " createAccountLink, accountStatus, transfer");
        };
    }

    private Account required() {
        if (account == null) {
            throw new KontorException(
                    Code.STRIPE_NOT_CONFIGURED,
                    "Stripe is not configured; set KONTOR_STRIPE_KEY, or name a file in stripe.key-file");
        }
        return account.get();
    }

    private static <T> T given(JsonNode request, Class<T> type) {
        return Objects.requireNonNull(Json.as(request, type));
    }
}
