package kontor.kernel.schedule;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The times on a wall clock that a cron expression names.
 *
 * @param seconds the seconds, as bits
 * @param minutes the minutes, as bits
 * @param spans the hours given by {@code *} or a range, as bits; they follow real time
 * @param single the hours listed individually or by a step, as bits; they are times of day
 * @param days the days
 */
record WallTimes(long seconds, long minutes, long spans, long single, CronDays days) {
    private static final int STANDARD_FIELDS = 5;
    private static final int FIELDS_WITH_SECONDS = 6;

    private static final Map<String, String> NICKNAMES = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    /** Parses an expression. Throws an {@link IllegalArgumentException} that explains any error. */
    static WallTimes of(String expression) {
        // Pasted text may contain other kinds of spaces.
        var text = expression.replaceAll("[\\s\\p{Z}]+", " ").strip();
        if (text.startsWith("@")) {
            text = NICKNAMES.get(text.toLowerCase(Locale.ROOT));
            if (text == null) {
                throw new IllegalArgumentException("the names are @hourly, @daily, @weekly, @monthly and @yearly");
            }
        }
        var fields = text.split(" ");
        if (fields.length != STANDARD_FIELDS && fields.length != FIELDS_WITH_SECONDS) {
            throw new IllegalArgumentException("it has " + (text.isEmpty() ? 0 : fields.length) + " fields");
        }
        int minute = fields.length - STANDARD_FIELDS;
        long spans = 0;
        long single = 0;
        for (var element : fields[minute + 1].split(",", -1)) {
            var hours = CronField.HOUR.values(element);
            spans |= hours.range() ? hours.bits() : 0;
            single |= hours.range() ? 0 : hours.bits();
        }
        return new WallTimes(
                minute == 0 ? 1 : CronField.SECOND.bits(fields[0]),
                CronField.MINUTE.bits(fields[minute]),
                spans,
                single & ~spans,
                CronDays.of(fields[minute + 2], fields[minute + 3], fields[minute + 4]));
    }

    /** Returns the first matching time at or after this one within these hours, or empty if there will never be one. */
    Optional<LocalDateTime> from(LocalDateTime first, long hours) {
        if (hours == 0) {
            return Optional.empty();
        }
        var day = days.from(first.toLocalDate());
        if (day.isPresent() && day.get().equals(first.toLocalDate())) {
            var time = time(first.toLocalTime(), hours);
            if (time != null) {
                return Optional.of(day.get().atTime(time));
            }
            day = days.from(day.get().plusDays(1));
        }
        return day.map(date -> {
            var time = time(LocalTime.MIN, hours);
            return date.atTime(time == null ? LocalTime.MIN : time);
        });
    }

    private @Nullable LocalTime time(LocalTime first, long hours) {
        for (int hour = next(hours, first.getHour()); hour < Long.SIZE; hour = next(hours, hour + 1)) {
            int from = hour == first.getHour() ? first.getMinute() : 0;
            for (int minute = next(minutes, from); minute < Long.SIZE; minute = next(minutes, minute + 1)) {
                boolean same = hour == first.getHour() && minute == first.getMinute();
                int second = next(seconds, same ? first.getSecond() : 0);
                if (second < Long.SIZE) {
                    return LocalTime.of(hour, minute, second);
                }
            }
        }
        return null;
    }

    // The first set bit at or after this index, or 64 if there is none.
    private static int next(long bits, int from) {
        return Long.numberOfTrailingZeros(bits & -1L << from);
    }
}
