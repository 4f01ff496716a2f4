package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A creator's share of a purchase.
 *
 * @param id the purchase's id
 * @param creator the creator's id, null if unknown
 * @param amount the amount, with two decimals
 * @param status the status
 * @param transfer the payment provider's id of the transfer, once it was made
 */
@Noun
public record Payout(
        String id,
        @Indexed @Nullable String creator,
        BigDecimal amount,
        @Indexed Status status,
        @Nullable String transfer) {
    /** The status of a payout. */
    public enum Status {
        /** No account can receive it yet. */
        DUE,
        PAID
    }
}
