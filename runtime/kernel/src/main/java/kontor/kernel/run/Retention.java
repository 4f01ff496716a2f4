package kontor.kernel.run;

import java.time.Duration;
import java.time.Instant;

/**
 * How long a run is retained. The time counts from the run's end, and is longer for a failed run, so that it can be
 * investigated.
 */
public final class Retention {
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
        var ended = run.endedAt() == null ? run.startedAt() : run.endedAt();
        return run.state().ended() && ended.isBefore(run.state() == RunState.FAILED ? ofFailed(before) : before);
    }
}
