package kontor.sdk;

import java.time.Duration;
import kontor.sdk.spi.Code;

/**
 * A number of occurrences per period.
 *
 * @param amount the number: at least 1, and at most one per nanosecond
 * @param period the period, at most {@link #LONGEST}
 */
public record Rate(long amount, Duration period) {
    /** The longest allowed period. */
    public static final Duration LONGEST = Duration.ofDays(366);

    public Rate {
        if (amount < 1
                || period.isNegative()
                || period.isZero()
                || period.compareTo(LONGEST) > 0
                || amount > period.toNanos()) {
            throw new IllegalArgumentException(Code.INVALID_RATE + " a rate of " + amount + " in " + period
                    + ": expected at least 1, and not more than one a nanosecond, in at most " + LONGEST);
        }
    }
}
