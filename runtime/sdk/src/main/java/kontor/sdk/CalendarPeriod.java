package kontor.sdk;

import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import kontor.sdk.spi.Run;

/**
 * A number of calendar months or days in a time zone: {@code months(1)}, {@code days(30, "America/Los_Angeles")}.
 *
 * <p>The period ends at the time of day at which it began, even if the clocks change in between. If the last month is
 * too short, the period ends on that month's last day: one month after January 31 is February 28.
 *
 * @param length the months or days
 * @param zone the time zone whose calendar applies
 */
public record CalendarPeriod(Period length, ZoneId zone) {
    /**
     * Returns the end of this period if it begins at {@code start}. This is a recorded step.
     *
     * <p>To repeat something on the 31st of every month, or on the last day of a shorter month, use
     * {@code months(n).after(start)} with an increasing {@code n}.
     */
    public Instant after(Instant start) {
        return Run.current().after(start, length, zone);
    }

    /** Returns the beginning of this period if it ends at {@code end}. This is a recorded step. */
    public Instant before(Instant end) {
        return Run.current().after(end, length.negated(), zone);
    }
}
