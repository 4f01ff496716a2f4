package kontor.kernel.port;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import kontor.sdk.builtin.CheckoutLink;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The operations of the connector {@code stripe} that checkout links use. None of them moves money, so each may be repeated. */
@ApiStatus.Internal
public final class StripeCheckout {
    /** The path of links, before their token. */
    public static final String PATH = "/pay/";
    /** What follows a link when the customer comes back from Stripe. */
    public static final String RETURNED = "/status";
    /** The metadata of a session and of its intent that holds the id of their link. */
    public static final String LINK = "kontor_link";

    /** Returns the node's public URL, without a trailing slash. A read. */
    public static final String ADDRESS = "checkoutAddress";
    /** Takes a rule's name for a customer, and returns Stripe's id. It creates the customer if there is none. */
    public static final String CUSTOMER = "ensureCustomer";
    /** Takes a {@link NewSession}, and returns a {@link Session}. Refused with KON-4214 if the customer has been deleted. */
    public static final String CREATE = "createCheckout";
    /** Takes a {@link Query}, and returns {@link Sessions}. A read. */
    public static final String LIST = "checkouts";
    /** Takes a session's id, and returns the {@link Session}, which is not open. One that Stripe does not know is expired. */
    public static final String EXPIRE = "expireCheckout";
    /** Takes a session's id, makes its payment method the customer's default, and returns whether that method can be used again. */
    public static final String KEEP_METHOD = "keepPaymentMethod";

    /** Bound around calls to whether a customer waits for them. These go ahead of other requests. */
    public static final ScopedValue<Boolean> CUSTOMER_WAITS = ScopedValue.newInstance();

    private StripeCheckout() {}

    /**
     * A request for a session.
     *
     * @param customer Stripe's id
     * @param amount null to save a payment method without a payment
     * @param currency the code in lower case
     * @param url the link's URL
     * @param expires the link's end; a session lasts from 30 minutes to 24 hours
     */
    public record NewSession(
            String link,
            String customer,
            @Nullable BigDecimal amount,
            String currency,
            CheckoutLink.Page page,
            String url,
            Instant expires) {}

    /** Asks for the sessions of a link since a time. They include the {@code known} one, whatever a listing shows. */
    public record Query(
            String link, String customer, @Nullable String known, Instant since) {}

    /** The sessions of a link. Expired ones may be left out, and so are those whose money was refunded, except for the known one. */
    public record Sessions(List<Session> items) {}

    /** The state of a session and its intent, with the most important first. */
    public enum State {
        SUCCEEDED,
        PROCESSING,
        FAILED,
        OPEN,
        EXPIRED
    }

    /**
     * A Checkout session.
     *
     * @param url its page, while it is open. While it is processing and waits for the customer, the page with the instructions, or empty
     * @param completion null while it is open, and if it has expired
     */
    public record Session(
            String id,
            State state,
            @Nullable String url,
            Instant expires,
            @Nullable Completion completion) {}

    /**
     * What a customer has submitted.
     *
     * @param intent the id of the payment intent or setup intent
     * @param amount null without a payment
     * @param saveMethod whether the session was to save the payment method
     */
    public record Completion(
            String intent,
            @Nullable BigDecimal amount,
            String currency,
            boolean saveMethod,
            @Nullable String error,
            @Nullable String declineCode) {}
}
