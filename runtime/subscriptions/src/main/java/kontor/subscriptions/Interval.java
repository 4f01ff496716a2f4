package kontor.subscriptions;

/** The length of a billing period. */
public enum Interval {
    MONTH(1),
    YEAR(12);

    private final int months;

    Interval(int months) {
        this.months = months;
    }

    /** Returns its number of months. */
    public int months() {
        return months;
    }
}
