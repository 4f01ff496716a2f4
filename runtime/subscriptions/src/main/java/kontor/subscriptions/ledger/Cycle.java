package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import kontor.sdk.words.Money;

/** The time from one billing date up to the next. */
public record Cycle(Instant from, Instant until) {
    /**
     * Returns the part of a cycle's price that falls between two times in it. The amounts up to each of them are rounded, so the parts of a cycle add up
     * to its price exactly.
     */
    public BigDecimal share(Money price, Instant start, Instant end) {
        return upTo(price, end).subtract(upTo(price, start));
    }

    private BigDecimal upTo(Money price, Instant time) {
        var whole = price.rounded().amount();
        return whole.multiply(length(from, time)).divide(length(from, until), whole.scale(), RoundingMode.HALF_UP);
    }

    static BigDecimal length(Instant start, Instant end) {
        return BigDecimal.valueOf(Duration.between(start, end).toNanos());
    }
}
