package kontor.subscriptions;

import kontor.sdk.words.Money;
import org.jspecify.annotations.Nullable;

/** A plan as a customer takes it: {@code Choice.of("pro").yearly().seats(5)}. What it leaves out stays as it is, or is the plan's default. */
public final class Choice {
    final String plan;
    final @Nullable Interval interval;
    final @Nullable Integer seats;
    final @Nullable Money price;
    final boolean isInArrears;

    private Choice(
            String plan,
            @Nullable Interval interval,
            @Nullable Integer seats,
            @Nullable Money price,
            boolean isInArrears) {
        this.plan = plan;
        this.interval = interval;
        this.seats = seats;
        this.price = price;
        this.isInArrears = isInArrears;
    }

    /** Chooses a plan by its name. */
    public static Choice of(String plan) {
        return new Choice(plan, null, null, null, false);
    }

    /** Returns a copy that is billed by the month. */
    public Choice monthly() {
        return new Choice(plan, Interval.MONTH, seats, price, isInArrears);
    }

    /** Returns a copy that is billed by the year. */
    public Choice yearly() {
        return new Choice(plan, Interval.YEAR, seats, price, isInArrears);
    }

    /** Returns a copy with a number of seats, for a plan whose price is {@linkplain Plan#perSeat per seat}. */
    public Choice seats(int count) {
        return new Choice(plan, interval, count, price, isInArrears);
    }

    /** Returns a copy with a price that was agreed with this customer, for one period and seat. */
    public Choice at(Money agreed) {
        return new Choice(plan, interval, seats, agreed, isInArrears);
    }

    /** Returns a copy that is billed after each period, whatever the plan says. */
    public Choice inArrears() {
        return new Choice(plan, interval, seats, price, true);
    }
}
