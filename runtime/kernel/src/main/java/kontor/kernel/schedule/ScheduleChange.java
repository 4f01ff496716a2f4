package kontor.kernel.schedule;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A schedule was paused or resumed.
 *
 * @param paused true if it was paused, false if it was resumed
 * @param by the caller; null if unknown
 * @param at the time of the change
 */
public record ScheduleChange(boolean paused, @Nullable String by, Instant at) {
    /** The number of changes that are retained. */
    private static final int KEPT = 10;

    /** Prepends a change to the earlier ones, dropping the oldest beyond the limit. */
    public static List<ScheduleChange> before(ScheduleChange newest, List<ScheduleChange> earlier) {
        return Stream.concat(Stream.of(newest), earlier.stream()).limit(KEPT).toList();
    }
}
