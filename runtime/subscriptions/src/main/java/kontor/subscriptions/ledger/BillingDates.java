package kontor.subscriptions.ledger;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import kontor.subscriptions.Interval;

/**
 * The billing dates of a subscription. Each is computed from the anchor, so that the 31st comes back after February.
 *
 * @param anchor a billing date; by the calendar, any time
 */
public record BillingDates(Interval interval, boolean isByCalendar, Instant anchor, ZoneId zone) {
    boolean fit(Terms terms) {
        return interval == terms.interval() && isByCalendar == terms.isByCalendar();
    }

    public Cycle cycleAt(Instant time) {
        long index = ChronoUnit.MONTHS.between(anchor.atZone(zone), time.atZone(zone)) / interval.months();
        while (date(index).isAfter(time)) {
            index--;
        }
        while (!date(index + 1).isAfter(time)) {
            index++;
        }
        return new Cycle(date(index), date(index + 1));
    }

    private Instant date(long index) {
        long months = index * interval.months();
        if (!isByCalendar) {
            return anchor.atZone(zone).plusMonths(months).toInstant();
        }
        var day = LocalDate.ofInstant(anchor, zone);
        var first = interval == Interval.YEAR ? day.withDayOfYear(1) : day.withDayOfMonth(1);
        return first.plusMonths(months).atStartOfDay(zone).toInstant();
    }
}
