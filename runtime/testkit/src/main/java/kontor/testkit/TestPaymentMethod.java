package kontor.testkit;

import kontor.virtual.VirtualStripe.Method;
import org.jspecify.annotations.Nullable;

/** How a customer pays in a rehearsal. */
public enum TestPaymentMethod {
    /** A new customer, who has no payment method. */
    NONE,
    /** A card that always works, which customers have by default. */
    CARD,
    /** A card that needs 3-D Secure. It works on the payment page, and is otherwise declined with {@code authentication_required}. */
    SECURE_CARD,
    /** A card that is declined with {@code generic_decline}. */
    DECLINED_CARD,
    /** A card that is declined with {@code expired_card}. */
    EXPIRED_CARD,
    /** A bank debit that succeeds after five days. */
    DEBIT,
    /** A bank debit that fails after five days, with {@code insufficient_funds}. */
    FAILING_DEBIT;

    @Nullable
    Method atStripe() {
        return switch (this) {
            case NONE -> null;
            case CARD -> new Method(null, false);
            case SECURE_CARD -> new Method("authentication_required", false);
            case DECLINED_CARD -> new Method("generic_decline", false);
            case EXPIRED_CARD -> new Method("expired_card", false);
            case DEBIT -> new Method(null, true);
            case FAILING_DEBIT -> new Method("insufficient_funds", true);
        };
    }
}
