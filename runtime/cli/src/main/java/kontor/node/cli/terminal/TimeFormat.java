package kontor.node.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Formats and parses times for the command line. */
public final class TimeFormat {
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration FAR = Duration.ofDays(60);
    private static final Pattern AGO = Pattern.compile("(\\d{1,9})([smhd])");

    private TimeFormat() {}

    /** Formats a time to the second, in UTC. Any other value is formatted as it is. */
    public static String exact(@Nullable JsonNode time) {
        var instant = instant(time);
        return instant == null ? Text.of(time) : SECONDS.format(instant);
    }

    /**
     * Formats a time in UTC and, if it differs, in the zone: {@code 2026-11-01 08:00:00 UTC, 2026-11-01 09:00:00
     * Europe/Berlin}.
     */
    public static String local(JsonNode time, ZoneId zone) {
        var instant = instant(time);
        var utc = exact(time) + " UTC";
        return instant == null || zone.getRules().equals(ZoneOffset.UTC.getRules())
                ? utc
                : utc + ", " + SECONDS.withZone(zone).format(instant) + " " + zone;
    }

    /** {@code 5 min ago}, {@code in 14 days}; the date if the time is far from now. */
    public static String relative(@Nullable JsonNode time, Instant now) {
        var instant = instant(time);
        return instant == null ? Text.of(time) : relative(instant, now);
    }

    public static String relative(Instant time, Instant now) {
        var distance = Duration.between(time, now).abs();
        if (distance.compareTo(FAR) > 0) {
            return DAY.format(time);
        }
        if (distance.toSeconds() < 1) {
            return "now";
        }
        return time.isAfter(now) ? "in " + length(distance) : length(distance) + " ago";
    }

    /** Formats a time both ways: {@code 2026-11-01 00:00:00 (5 min ago)}. */
    public static String both(@Nullable JsonNode time, Instant now) {
        var instant = instant(time);
        return instant == null ? Text.of(time) : SECONDS.format(instant) + " (" + relative(instant, now) + ")";
    }

    /** Formats the time between two instants, or {@code -} if either is missing. */
    public static String took(@Nullable JsonNode from, @Nullable JsonNode until) {
        var start = instant(from);
        var end = instant(until);
        if (start == null || end == null) {
            return Text.NOTHING;
        }
        var time = Duration.between(start, end);
        return time.toSeconds() < 10 ? time.toMillis() + " ms" : length(time);
    }

    private static String length(Duration time) {
        if (time.toSeconds() < 120) {
            return time.toSeconds() + " s";
        }
        if (time.toMinutes() < 120) {
            return rounded(time, ChronoUnit.MINUTES) + " min";
        }
        return time.toHours() < 48 ? rounded(time, ChronoUnit.HOURS) + " h" : rounded(time, ChronoUnit.DAYS) + " days";
    }

    private static long rounded(Duration time, ChronoUnit unit) {
        return time.plus(unit.getDuration().dividedBy(2)).dividedBy(unit.getDuration());
    }

    public static @Nullable Instant instant(@Nullable JsonNode time) {
        if (time == null || !time.isTextual()) {
            return null;
        }
        try {
            return Instant.parse(time.textValue());
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Parses an instant: RFC 3339, a date, or an age ({@code 90s}, {@code 15m}, {@code 2h}, {@code 7d}). */
    public static final class Converter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String value) {
            var ago = AGO.matcher(value);
            if (ago.matches()) {
                return Instant.now().minus(duration(Long.parseLong(ago.group(1)), ago.group(2)));
            }
            try {
                return TimeText.instant(value);
            } catch (DateTimeException e) {
                throw new TypeConversionException(e.getMessage()
                        + ", a day such as 2026-11-01, or an age such as 15m, 2h or 7d; got '" + value + "'");
            }
        }

        static Duration duration(long number, String unit) {
            return switch (unit) {
                case "s" -> Duration.ofSeconds(number);
                case "m" -> Duration.ofMinutes(number);
                case "h" -> Duration.ofHours(number);
                default -> Duration.ofDays(number);
            };
        }
    }
}
