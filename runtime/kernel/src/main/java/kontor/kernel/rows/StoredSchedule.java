package kontor.kernel.rows;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.schedule.ScheduleChange;
import org.jspecify.annotations.Nullable;

/**
 * A schedule as it is stored.
 *
 * @param last its last tick
 * @param run the run of its last tick that had one
 * @param paused whether it is paused
 * @param ticks its last ticks, newest first
 * @param times the times it has, null when they are not known
 * @param skipped how many ticks were skipped
 * @param changes when it was paused and resumed last, newest first
 */
public record StoredSchedule(
        @Nullable Instant last,
        @Nullable String run,
        boolean paused,
        List<TickRun> ticks,
        @Nullable String times,
        long skipped,
        List<ScheduleChange> changes) {
    /** A schedule without a row. */
    public static final StoredSchedule NONE = new StoredSchedule(null, null, false, List.of(), null, 0, List.of());

    /** How many ticks are retained. */
    public static final int KEPT_TICKS = 10;

    /** A tick, and its run if it had one. */
    public record TickRun(Instant tick, @Nullable String run) {}

    public StoredSchedule {
        // Rows of earlier releases have none.
        changes = changes == null ? List.of() : List.copyOf(changes);
    }

    StoredSchedule ticked(Instant tick, @Nullable String started) {
        var kept = Stream.concat(
                        Stream.of(new TickRun(tick, started)),
                        ticks.stream().filter(one -> !one.tick().equals(tick)))
                .sorted(Comparator.comparing(TickRun::tick).reversed())
                .limit(KEPT_TICKS)
                .toList();
        return new StoredSchedule(latest(tick), started == null ? run : started, paused, kept, times, skipped, changes);
    }

    StoredSchedule scheduled(String newTimes, @Nullable Instant from) {
        return new StoredSchedule(latest(from), run, paused, ticks, newTimes, skipped, changes);
    }

    StoredSchedule skipping(Instant tick) {
        return new StoredSchedule(latest(tick), run, paused, ticks, times, skipped + 1, changes);
    }

    StoredSchedule pausing(boolean pause, @Nullable ScheduleChange change) {
        return new StoredSchedule(
                last,
                run,
                pause,
                ticks,
                times,
                skipped,
                change == null ? changes : ScheduleChange.before(change, changes));
    }

    private @Nullable Instant latest(@Nullable Instant tick) {
        return last == null || (tick != null && last.isBefore(tick)) ? tick : last;
    }
}
