package kontor.kernel.port;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.UnmatchedPayment;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The operations of the connector {@code stripe} with which the store is compared to Stripe's records. All of them are reads. */
@ApiStatus.Internal
public final class StripeRecords {
    /** Takes an id, and returns {@link Disputes} with that one, or with none. Its {@code payment} is the id in its intent's metadata. */
    public static final String DISPUTE = "dispute";
    /** Takes a {@link Range}, and returns a page of {@link Disputes}. */
    public static final String DISPUTES = "disputes";
    /** Takes a {@link Range}, and returns a page of {@link Checkouts}. */
    public static final String CHECKOUTS = "completedCheckouts";

    /** Takes a {@link Range}, and returns a page of {@link Refunds}. */
    public static final String REFUNDS = "refunds";

    /** Takes the id of a payment intent, and returns its {@link Reversals}. One that Stripe does not know has none. */
    public static final String REVERSALS = "paymentReversals";

    private StripeRecords() {}

    /**
     * A refund at Stripe.
     *
     * @param refund the id of the {@code Refund} for which it was made; null if staff or another program has made it
     * @param status Stripe's word
     * @param error the reason why it has failed or is pending
     */
    public record SeenRefund(
            String reference,
            @Nullable String refund,
            @Nullable String intent,
            BigDecimal amount,
            String status,
            @Nullable String error) {}

    /** Refunds of any payment of the account. */
    public record Refunds(List<SeenRefund> items, @Nullable String next) implements Page<SeenRefund> {}

    /** All that has taken money out of one payment, or has tried to. */
    public record Reversals(List<SeenRefund> refunds, List<PaymentDispute> disputes) {}

    /** Asks for what was created from one time until before another. {@code after} is the {@code next} of the previous page. */
    public record Range(
            Instant from, Instant until, @Nullable String after) {
        public boolean contains(Instant time) {
            return !time.isBefore(from) && time.isBefore(until);
        }
    }

    /** A part of a listing. */
    public interface Page<T> {
        List<T> items();

        /** Returns null on the last page. */
        @Nullable
        String next();
    }

    /** Disputes of any payment of the account. */
    public record Disputes(
            List<PaymentDispute> items, @Nullable String next) implements Page<PaymentDispute> {}

    /** The payments of completed sessions that lead back to this node, except those that were refunded in full. */
    public record Checkouts(
            List<UnmatchedPayment> items, @Nullable String next) implements Page<UnmatchedPayment> {}
}
