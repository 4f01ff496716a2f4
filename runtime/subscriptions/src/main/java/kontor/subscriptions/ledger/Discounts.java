package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kontor.subscriptions.Interval;
import org.jspecify.annotations.Nullable;

/**
 * The discounts of a subscription. Each cycle takes the highest that has months left.
 *
 * @param granted also those that are used up, so that none is granted twice
 * @param cycle the last cycle that has taken one
 * @param percent the discount of that cycle
 */
public record Discounts(List<Granted> granted, @Nullable Cycle cycle, BigDecimal percent) {
    static final Discounts NONE = new Discounts(List.of(), null, BigDecimal.ZERO);

    public record Granted(String id, BigDecimal percent, int monthsLeft) {}

    Discounts with(Granted discount) {
        return granted.stream().anyMatch(one -> one.id().equals(discount.id()))
                ? this
                : new Discounts(
                        Stream.concat(granted.stream(), Stream.of(discount)).toList(), cycle, percent);
    }

    /** Lets a cycle take one, unless it has done so. A year gets the share of the months that are left. */
    Discounts takenBy(Cycle next, Interval interval) {
        var best = granted.stream()
                .filter(one -> one.monthsLeft() > 0)
                .max(Comparator.comparing(Granted::percent))
                .orElse(null);
        if (best == null || next.equals(cycle)) {
            return this;
        }
        int months = Math.min(best.monthsLeft(), interval.months());
        var used = new Granted(best.id(), best.percent(), best.monthsLeft() - months);
        var share = best.percent()
                .multiply(BigDecimal.valueOf(months))
                .divide(BigDecimal.valueOf(interval.months()), 6, RoundingMode.HALF_UP);
        return new Discounts(
                granted.stream().map(one -> one.equals(best) ? used : one).toList(), next, share);
    }

    BigDecimal percentOf(Cycle other) {
        return other.equals(cycle) ? percent : BigDecimal.ZERO;
    }
}
