package kontor.subscriptions.ledger;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import kontor.sdk.words.Money;
import kontor.subscriptions.Interval;

/**
 * A plan as a subscriber has agreed to it.
 *
 * @param price that of one period and seat
 * @param features they and the limits count only once the plan has been removed
 */
public record Terms(
        String plan,
        Interval interval,
        Money price,
        boolean isPerSeat,
        int seats,
        boolean isInArrears,
        boolean isByCalendar,
        List<Meter> meters,
        List<String> features,
        Map<String, Long> limits) {
    public Terms with(Money otherPrice, int otherSeats, boolean inArrears) {
        return new Terms(
                plan, interval, otherPrice, isPerSeat, otherSeats, inArrears, isByCalendar, meters, features, limits);
    }

    /** Returns the price of a whole period. */
    public Money total() {
        return new Money(price.amount().multiply(BigDecimal.valueOf(seats)), price.currency());
    }

    public boolean isFree() {
        return price.amount().signum() == 0 && meters.isEmpty();
    }

    /** Whether a customer gives up something that they have paid for by changing to these terms. */
    public boolean isDowngradeFrom(Terms present) {
        return interval == present.interval
                ? total().amount().compareTo(present.total().amount()) < 0
                : interval == Interval.MONTH;
    }
}
