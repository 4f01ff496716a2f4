package kontor.subscriptions;

import java.time.Instant;
import kontor.sdk.words.Money;
import org.jspecify.annotations.Nullable;

/**
 * What a choice would cost.
 *
 * @param dueNow the amount that would be charged at once, with tax, and after discounts and credits; metered usage may add to it
 * @param effective when the choice would take effect
 * @param price the price of a whole period, without discounts
 * @param periodEnd the end of its first period or trial; null if billing is paused
 */
public record Quote(
        Money dueNow,
        Instant effective,
        Money price,
        @Nullable Instant periodEnd) {}
