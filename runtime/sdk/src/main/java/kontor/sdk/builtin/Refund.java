package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.util.Currency;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A refund, which never exceeds the amount paid.
 *
 * <p>If no payment provider is configured, the refund stays {@code due} and its error says so; requesting it again
 * retries it. A refund that the provider has accepted but not yet carried out is {@code due} and has a reference.
 * {@code $.Refund.pending} reports it, and it becomes {@code succeeded} or {@code refused} within days. A bank may also send a refund back
 * weeks after it has succeeded. It then becomes {@code refused}, and {@code $.Refund.failed} reports it.
 *
 * @param id the id of the thing refunded, such as a return, so that it is refunded once; Stripe's id for a refund that was made at Stripe
 * @param order the order whose payment is refunded
 * @param amount the amount, with as many decimal places as the currency has
 * @param status the status of the refund
 * @param reference the provider's id of the refund
 * @param error the reason why it was refused or is still due
 * @param currency the currency of the payment; null for euros
 */
@Noun(verbs = {"pending", "failed"})
public record Refund(
        String id,
        @Indexed String order,
        BigDecimal amount,
        @Indexed Status status,
        @Nullable String reference,
        @Nullable String error,
        @Nullable Currency currency) {
    /** Creates a refund in euros. */
    public Refund(
            String id,
            String order,
            BigDecimal amount,
            Status status,
            @Nullable String reference,
            @Nullable String error) {
        this(id, order, amount, status, reference, error, null);
    }

    /** The status of a refund. */
    public enum Status {
        DUE,
        SUCCEEDED,
        REFUSED
    }

    /**
     * Refunds the payment of an order, in whole or in part.
     *
     * @param id the id of the thing refunded, such as a return; null for the order's id. A different amount under the id of an earlier
     *     refund is refused. The id of a credit note pays that note out
     * @param order the order's id
     * @param amount the amount to refund
     * @param currency its currency, which must be that of the payment; null to take the payment's
     */
    @Verb(value = "process", action = true)
    public record Process(
            @Nullable String id,
            @Subject String order,
            BigDecimal amount,
            @Nullable Currency currency) {
        /** Creates a request for a refund in the currency of the payment. */
        public Process(@Nullable String id, String order, BigDecimal amount) {
            this(id, order, amount, null);
        }
    }
}
