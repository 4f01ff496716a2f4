package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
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
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/** Times as {@code numeric} seconds. PostgreSQL's own types have neither Java's nanoseconds nor its range. */
final class Times {
    private static final int NANO_DIGITS = 9;

    private Times() {}

    static BigDecimal of(Instant time) {
        return seconds(time.getEpochSecond(), time.getNano());
    }

    static Instant instant(BigDecimal seconds) {
        var whole = seconds.setScale(0, RoundingMode.FLOOR);
        return Instant.ofEpochSecond(
                whole.longValueExact(),
                seconds.subtract(whole).movePointRight(NANO_DIGITS).longValue());
    }

    /** Returns the number by which a value of a type of time is ordered, or null if it is no such value. */
    static @Nullable BigDecimal key(JsonNode value, Class<?> type) {
        try {
            return value.isTextual() ? key(TimeText.parse(value.textValue(), type)) : null;
        } catch (DateTimeException _) {
            return null;
        }
    }

    private static BigDecimal key(Object time) {
        return switch (time) {
            case Instant at -> of(at);
            case OffsetDateTime at -> of(at.toInstant());
            case ZonedDateTime at -> of(at.toInstant());
            case LocalDateTime at -> of(at.toInstant(ZoneOffset.UTC));
            case LocalDate day -> key(day.atStartOfDay());
            case YearMonth month -> key(month.atDay(1));
            case Year year -> key(year.atDay(1));
            case LocalTime at -> seconds(0, at.toNanoOfDay());
            case OffsetTime at -> seconds(0, TimeText.sinceMidnightUtc(at));
            case Duration span -> seconds(span.getSeconds(), span.getNano());
            default -> throw new IllegalArgumentException("not a time: " + time.getClass());
        };
    }

    private static BigDecimal seconds(long seconds, long nanos) {
        return BigDecimal.valueOf(seconds).add(BigDecimal.valueOf(nanos, NANO_DIGITS));
    }
}
