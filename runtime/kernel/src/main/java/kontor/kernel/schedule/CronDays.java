package kontor.kernel.schedule;

import static java.time.temporal.ChronoField.ALIGNED_WEEK_OF_MONTH;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The days that a cron expression names. As in classic cron, a day of month and a day of week together mean either of
 * them, unless one of the two fields begins with {@code *}: then both must match.
 */
final class CronDays {
    /** The number of years after which the calendar repeats, including the days of the week. */
    private static final int CYCLE = 400;

    private static final int WEEK = 7;

    private final long months;
    private final Predicate<LocalDate> days;

    private CronDays(long months, Predicate<LocalDate> days) {
        this.months = months;
        this.days = days;
    }

    static CronDays of(String dayOfMonth, String month, String dayOfWeek) {
        var ofMonth = any(dayOfMonth, CronDays::ofMonth);
        var ofWeek = any(dayOfWeek, CronDays::ofWeek);
        var both = open(dayOfMonth) || open(dayOfWeek);
        return new CronDays(CronField.MONTH.bits(month), both ? ofMonth.and(ofWeek) : ofMonth.or(ofWeek));
    }

    private static boolean open(String field) {
        return field.startsWith("*") || field.startsWith("/") || field.equals("?");
    }

    private interface Element {
        Predicate<LocalDate> read(String text);
    }

    private static Predicate<LocalDate> any(String field, Element element) {
        if (field.equals("?")) {
            return _ -> true;
        }
        var all = new ArrayList<Predicate<LocalDate>>();
        for (var text : field.split(",", -1)) {
            all.add(element.read(text.toUpperCase(Locale.ROOT)));
        }
        return date -> all.stream().anyMatch(one -> one.test(date));
    }

    /** {@code L}, {@code L-3}, {@code 15W}, {@code LW}, or numbers. */
    private static Predicate<LocalDate> ofMonth(String text) {
        boolean last = text.startsWith("L");
        boolean weekday = text.endsWith("W");
        if (!last && !weekday) {
            long bits = CronField.DAY_OF_MONTH.bits(text);
            return date -> has(bits, date.getDayOfMonth());
        }
        var number = text.substring(last ? 1 : 0, text.length() - (weekday ? 1 : 0));
        int day = last ? beforeLast(text, number) : CronField.DAY_OF_MONTH.value(number);
        return date -> {
            int wanted = last ? date.lengthOfMonth() - day : day;
            if (wanted < 1 || wanted > date.lengthOfMonth()) {
                return false;
            }
            return date.getDayOfMonth() == (weekday ? nearestWeekday(date.withDayOfMonth(wanted)) : wanted);
        };
    }

    private static int beforeLast(String text, String rest) {
        int days = rest.isEmpty() ? 0 : rest.startsWith("-") ? CronField.number(rest.substring(1)) : -1;
        if (days < 0 || days > 30) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a day of month: L is the last one, L-1 to L-30 are those before it");
        }
        return days;
    }

    // The result stays within the month: Saturday the 1st gives Monday the 3rd.
    private static int nearestWeekday(LocalDate date) {
        int day = date.getDayOfMonth();
        return switch (date.getDayOfWeek()) {
            case SATURDAY -> day == 1 ? day + 2 : day - 1;
            case SUNDAY -> day == date.lengthOfMonth() ? day - 2 : day + 1;
            default -> day;
        };
    }

    /** {@code FRIL} and {@code 5L}, {@code MON#1}, or numbers and names. */
    private static Predicate<LocalDate> ofWeek(String text) {
        if (text.equals("L")) {
            throw new IllegalArgumentException("'L' needs a day of week: 5L or FRIL is the month's last Friday");
        }
        int hash = text.indexOf('#');
        if (hash >= 0) {
            var day = weekday(text.substring(0, hash));
            int week = CronField.number(text.substring(hash + 1));
            if (week < 1 || week > 5) {
                throw new IllegalArgumentException("'" + text + "' needs a number from 1 to 5 after its '#'");
            }
            return date -> date.getDayOfWeek() == day && date.get(ALIGNED_WEEK_OF_MONTH) == week;
        }
        if (text.endsWith("L")) {
            var day = weekday(text.substring(0, text.length() - 1));
            return date -> date.getDayOfWeek() == day && date.getDayOfMonth() + WEEK > date.lengthOfMonth();
        }
        long bits = CronField.DAY_OF_WEEK.bits(text);
        return date -> has(bits, date.getDayOfWeek().getValue() % WEEK);
    }

    private static DayOfWeek weekday(String text) {
        int day = CronField.DAY_OF_WEEK.value(text);
        return DayOfWeek.of(day == 0 ? WEEK : day);
    }

    static boolean has(long bits, int value) {
        return (bits >> value & 1) == 1;
    }

    /** Returns the first matching day on or after this one, or empty if there will never be one. */
    Optional<LocalDate> from(LocalDate first) {
        var end = first.plusYears(CYCLE);
        var date = first;
        while (date.isBefore(end)) {
            if (!has(months, date.getMonthValue())) {
                date = date.withDayOfMonth(1).plusMonths(1);
            } else if (days.test(date)) {
                return Optional.of(date);
            } else {
                date = date.plusDays(1);
            }
        }
        return Optional.empty();
    }
}
