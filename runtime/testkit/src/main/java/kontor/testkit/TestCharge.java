package kontor.testkit;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Money that Stripe has collected in a rehearsal.
 *
 * @param intent Stripe's id of the payment
 * @param customer the payer, as the rule named them
 * @param purpose the id of the order or invoice; null for a call of {@code api.stripe}
 * @param amount the collected amount
 * @param currency the code in lower case
 * @param refunded the sum of its refunds and of a lost dispute
 */
public record TestCharge(
        String intent,
        String customer,
        @Nullable String purpose,
        BigDecimal amount,
        String currency,
        BigDecimal refunded) {
    /** Returns the amount that the business still has. */
    public BigDecimal kept() {
        return amount.subtract(refunded);
    }
}
