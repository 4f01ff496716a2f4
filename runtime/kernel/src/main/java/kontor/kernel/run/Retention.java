package kontor.kernel.run;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How long a run is retained. The time counts from the run's end, and is longer for a failed run, so that it can be
 * investigated.
 */
public final class Retention {
    /** The retention period of a node that configures none, and of a rehearsal. */
    public static final Duration DEFAULT = Duration.ofDays(30);

    /** How much longer a failed run is retained, unless it is retried or dismissed. */
    public static final Duration FAILED = Duration.ofDays(365);

    private Retention() {}

    /** Returns the cutoff for failed runs that corresponds to the cutoff {@code before} for other runs. */
    public static Instant ofFailed(Instant before) {
        return before.minus(FAILED);
    }

    /**
     * Whether a run may be deleted with the runs that ended before an instant. A run without an end time counts from
     * its start.
     */
    public static boolean isOver(RunRecord run, Instant before) {
        return isOver(run.state(), run.startedAt(), run.endedAt(), before);
    }

    /** The same for a run of which only the state and the times were read. */
    public static boolean isOver(RunState state, Instant started, @Nullable Instant ended, Instant before) {
        return state.ended()
                && (ended == null ? started : ended).isBefore(state == RunState.FAILED ? ofFailed(before) : before);
    }
}
