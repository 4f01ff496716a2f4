package kontor.kernel.port;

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

    private StripeRecords() {}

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
