package kontor.kernel.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats times. An instant is written in RFC 3339, or as a date, which means midnight UTC. Unambiguous
 * variants are accepted too: a space for the {@code T}, lower case, {@code +0100}, 24:00 and leap seconds. A time of
 * day without a zone is refused.
 */
public final class TimeText {
    private static final int LAST_HOUR = 24;
    private static final int LEAP_SECOND = 60;

    // An unencoded plus sign in a query string arrives as a space.
    private static final Pattern DATE_AND_TIME = Pattern.compile("(?<date>[+-]?\\d{4,10}-\\d\\d-\\d\\d)"
            + "(?:(?:[Tt]| )(?<time>[0-9:.,]+)"
            + "(?:(?<utc> ?(?:[Zz]|UTC|GMT))| ?(?<offset>[+-]\\d\\d(?::?\\d\\d){0,2})| (?<plus>\\d\\d(?::?\\d\\d){0,2}))?"
            + "(?:\\[(?<region>[\\w/+-]+)])?)?");
    private static final Pattern TIME =
            Pattern.compile("(?<hour>\\d\\d):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?");

    // Always has milliseconds, so that the texts sort chronologically. More precise times keep their digits.
    private static final DateTimeFormatter FORM = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral('T')
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 3, 9, true)
            .appendLiteral('Z')
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private TimeText() {}

    /** Formats an instant as all responses do: {@code 2026-11-01T00:00:00.000Z}. */
    public static String of(Instant time) {
        return FORM.format(time);
    }

    /**
     * Parses an instant.
     *
     * @throws DateTimeException if the text is not an instant; the message says what is expected
     */
    public static Instant instant(String text) {
        return (Instant) parse(text, Instant.class);
    }

    /**
     * Parses a time of one of the types that a record may have.
     *
     * @throws DateTimeException if the text is invalid; the message says what is expected, such as
     *     {@code expected a date as 2026-11-01}
     */
    public static Object parse(String text, Class<?> type) {
        try {
            return standard(text, type);
        } catch (DateTimeException e) {
            try {
                return lenient(text.strip(), type);
            } catch (AmbiguousTime ambiguous) {
                throw ambiguous;
            } catch (DateTimeException invalid) {
                throw new DateTimeException("expected " + expected(type), e);
            }
        }
    }

    /** Describes the expected text of a type: {@code a date as 2026-11-01}. */
    public static String expected(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "LocalDate" -> "a date as 2026-11-01";
            case "LocalTime" -> "a time of day as 09:00:00";
            case "LocalDateTime" -> "a date and time without a zone, as 2026-11-01T09:00:00";
            case "Duration" -> "a duration as PT1H30M";
            case "Year" -> "a year of four digits, as " + exampleOfPartial(type);
            case "YearMonth" -> "a month as " + exampleOfPartial(type);
            case "OffsetTime" -> "a time of day with its offset, as " + exampleOfPartial(type);
            case "ZonedDateTime" -> "a time as 2026-11-01T00:00:00Z or 2026-11-01T01:00:00+01:00[Europe/Berlin]";
            default -> "a time as 2026-11-01T00:00:00Z";
        };
    }

    /** Returns an example of a year, a month, or a time of day with an offset; null for any other type. */
    public static @Nullable String exampleOfPartial(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "Year" -> "2026";
            case "YearMonth" -> "2026-11";
            case "OffsetTime" -> "09:00:00+01:00";
            default -> null;
        };
    }

    // A whole time is taken for its part: earlier releases accepted nothing else for these types, and stored it.
    private static Object partial(String text, Class<?> type) {
        var whole = text.contains("T") ? OffsetDateTime.parse(text) : null;
        if (type == OffsetTime.class) {
            return whole == null ? OffsetTime.parse(text) : whole.toOffsetTime();
        }
        if (type == YearMonth.class) {
            return fourDigits(whole == null ? YearMonth.parse(text) : YearMonth.from(whole));
        }
        return fourDigits(whole == null ? Year.parse(text) : Year.from(whole));
    }

    // Stores compare these as text.
    private static Temporal fourDigits(Temporal time) {
        int year = time.get(ChronoField.YEAR);
        if (year < 1_000 || year > 9_999) {
            throw new DateTimeException("not four digits");
        }
        return time;
    }

    /** Returns the nanoseconds from midnight UTC to a time of day, by which such times are compared. */
    public static long sinceMidnightUtc(OffsetTime time) {
        return time.toLocalTime().toNanoOfDay() - time.getOffset().getTotalSeconds() * 1_000_000_000L;
    }

    /** A time that only its author can disambiguate. */
    private static final class AmbiguousTime extends DateTimeException {
        private static final long serialVersionUID = 1L;

        AmbiguousTime(String message) {
            super(message);
        }
    }

    // The forms that Kontor and most other programs write.
    private static Object standard(String text, Class<?> type) {
        if (type == Instant.class) {
            return OffsetDateTime.parse(text).toInstant();
        }
        if (type == Duration.class) {
            return Duration.parse(text);
        }
        if (type == LocalDate.class) {
            return LocalDate.parse(text);
        }
        if (type == LocalDateTime.class) {
            return LocalDateTime.parse(text);
        }
        if (type == LocalTime.class) {
            return LocalTime.parse(text);
        }
        if (type == ZonedDateTime.class) {
            return text.endsWith("]") ? lenient(text, type) : ZonedDateTime.parse(text);
        }
        return type == OffsetDateTime.class || exampleOfPartial(type) == null
                ? OffsetDateTime.parse(text)
                : partial(text, type);
    }

    private static Object lenient(String text, Class<?> type) {
        if (exampleOfPartial(type) != null) {
            return partial(text, type);
        }
        if (type == Duration.class) {
            return Duration.parse(text);
        }
        if (type == LocalDate.class) {
            return LocalDate.parse(text);
        }
        if (type == LocalTime.class) {
            var time = ofDay(text, false);
            if (time.nextDay()) {
                throw new DateTimeException("on the next day");
            }
            return time.time();
        }
        var parts = DATE_AND_TIME.matcher(text);
        if (!parts.matches()) {
            throw new DateTimeException("no date and time");
        }
        if (type == LocalDateTime.class) {
            if (zone(parts) != null) {
                throw new DateTimeException("with a zone");
            }
            return local(parts, false);
        }
        var moment = moment(parts, text);
        if (type == Instant.class) {
            return moment.toInstant();
        }
        return type == ZonedDateTime.class ? moment : moment.toOffsetDateTime();
    }

    private static ZonedDateTime moment(Matcher parts, String text) {
        var zone = zone(parts);
        if (parts.group("time") == null) {
            return local(parts, false).atZone(ZoneOffset.UTC);
        }
        if (zone == null) {
            var time = text.replace(' ', 'T');
            throw new AmbiguousTime("expected a time with its zone, as " + time + "Z or " + time + "+01:00");
        }
        if (zone instanceof ZoneOffset offset) {
            var local = local(parts, true);
            if (ofDay(parts.group("time"), true).leaps()) {
                refuseNoLeapSecond(local.minusSeconds(offset.getTotalSeconds()));
            }
            var region = parts.group("region");
            return region == null ? local.atZone(offset) : ZonedDateTime.ofInstant(local, offset, ZoneId.of(region));
        }
        var local = local(parts, false);
        if (zone.getRules().getValidOffsets(local).size() != 1) {
            throw new AmbiguousTime("expected a time that " + zone
                    + " has once on that day, where clocks change; add the offset, as +01:00 before [" + zone + "]");
        }
        return local.atZone(zone);
    }

    // RFC 3339, 5.7: a leap second ends the last minute before midnight UTC. Java's clock has no leap seconds.
    private static void refuseNoLeapSecond(LocalDateTime utc) {
        if (utc.getHour() != 23 || utc.getMinute() != 59) {
            throw new DateTimeException("no leap second");
        }
    }

    private static @Nullable ZoneId zone(Matcher parts) {
        if (parts.group("utc") != null) {
            return ZoneOffset.UTC;
        }
        var offset = parts.group("offset") != null ? parts.group("offset") : parts.group("plus");
        if (offset != null) {
            return ZoneOffset.of(Character.isDigit(offset.charAt(0)) ? "+" + offset : offset);
        }
        return parts.group("region") == null ? null : ZoneId.of(parts.group("region"));
    }

    private static LocalDateTime local(Matcher parts, boolean mayLeap) {
        var date = LocalDate.parse(parts.group("date"));
        if (parts.group("time") == null) {
            return date.atStartOfDay();
        }
        var time = ofDay(parts.group("time"), mayLeap);
        return date.plusDays(time.nextDay() ? 1 : 0).atTime(time.time());
    }

    /**
     * A time of day.
     *
     * @param time the time; for a leap second, the second before it
     * @param nextDay whether it was written as 24:00
     * @param leaps whether it was written as a leap second
     */
    private record TimeOfDay(LocalTime time, boolean nextDay, boolean leaps) {}

    private static TimeOfDay ofDay(String text, boolean mayLeap) {
        var parts = TIME.matcher(text);
        if (!parts.matches()) {
            throw new DateTimeException("no time of day");
        }
        int hour = Integer.parseInt(parts.group("hour"));
        int minute = Integer.parseInt(parts.group("minute"));
        int second = parts.group("second") == null ? 0 : Integer.parseInt(parts.group("second"));
        var fraction = parts.group("fraction");
        int nanos = fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
        if (hour == LAST_HOUR && minute == 0 && second == 0 && nanos == 0) {
            return new TimeOfDay(LocalTime.MIDNIGHT, true, false);
        }
        var leaps = mayLeap && second == LEAP_SECOND;
        return new TimeOfDay(LocalTime.of(hour, minute, leaps ? second - 1 : second, nanos), false, leaps);
    }
}
