package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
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
        /** It has not been transferred yet. */
        DUE,
        PAID
    }

    /** Transfers a share, unless that has been done. A stored payout's creator and amount take precedence. */
    @Verb(value = "pay", action = true)
    public record Pay(@Subject String id, @Nullable String creator, BigDecimal amount) {
        /** Returns the payout before its transfer. */
        public Payout due() {
            return new Payout(id, creator, amount, Status.DUE, null);
        }
    }

    /** An attempt to pay has ended; {@code refused} says whether Stripe has rejected the transfer. */
    @Verb("attempted")
    public record Attempted(@Subject String id, boolean refused) {}
}
