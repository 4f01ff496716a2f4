package kontor.sdk.builtin;

import java.math.BigDecimal;
import java.util.Currency;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * A payment that the node has found at Stripe, and not in this store. {@link Payment.Unmatched} describes the other components.
 *
 * @param id Stripe's id of the payment
 * @param reported whether that event has been sent; false while a bank debit is undecided
 */
@Noun
public record UnmatchedPayment(
        String id,
        String link,
        BigDecimal amount,
        Currency currency,
        @Indexed boolean reported) {}
