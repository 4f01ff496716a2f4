package kontor.store.embedded.schema;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Stores instants as nanoseconds since 1970, so that SQL can compare them. An instant that does not fit in 64 bits is stored as text
 * (after 2262) or as a floating-point number (before 1677). SQLite sorts numbers before text, so the order is preserved.
 */
public final class TimeColumns {
    private static final Instant LAST = Instant.ofEpochSecond(0, Long.MAX_VALUE);
    private static final Instant FIRST = Instant.ofEpochSecond(0, Long.MIN_VALUE);
    private static final long BILLION = 1_000_000_000L;

    private TimeColumns() {}

    /** Returns the value to bind, or null for null. */
    public static @Nullable Object of(@Nullable Instant time) {
        if (time == null) {
            return null;
        }
        if (time.isAfter(LAST)) {
            return SortableYear.encode(time.toString());
        }
        if (time.isBefore(FIRST)) {
            return (double) time.getEpochSecond() * BILLION;
        }
        return nanos(time);
    }

    /** Returns the nanoseconds since 1970 of a time between 1677 and 2262. */
    static long nanos(Instant time) {
        // The seconds are rounded towards zero first; otherwise the last second before the limit would overflow.
        return time.getEpochSecond() < 0 && time.getNano() > 0
                ? (time.getEpochSecond() + 1) * BILLION + (time.getNano() - BILLION)
                : time.getEpochSecond() * BILLION + time.getNano();
    }

    /** Returns the nanoseconds since 1970, clamped to the range of a long. */
    public static long clampedNanos(Instant time) {
        return time.isAfter(LAST) ? Long.MAX_VALUE : time.isBefore(FIRST) ? Long.MIN_VALUE : nanos(time);
    }

    /** Reads the time in a column that may be null. */
    public static @Nullable Instant read(ResultSet row, int column) throws SQLException {
        return read(row.getObject(column));
    }

    /** Reads the time in a column that is never null. */
    public static Instant readRequired(ResultSet row, int column) throws SQLException {
        var time = read(row.getObject(column));
        return time == null ? Instant.EPOCH : time;
    }

    static @Nullable Instant read(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case String text -> Instant.parse(SortableYear.decode(text));
            case Double number -> Instant.ofEpochSecond((long) (number / BILLION));
            case Number number ->
                Instant.ofEpochSecond(
                        Math.floorDiv(number.longValue(), BILLION), Math.floorMod(number.longValue(), BILLION));
            default -> throw new IllegalStateException("not a time: " + value);
        };
    }
}
