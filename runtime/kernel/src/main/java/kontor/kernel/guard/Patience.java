package kontor.kernel.guard;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to give up on a call. It counts processor time and looks, never the time that has passed: code that
 * waits for a processor uses neither, and a pause of the whole process is one look.
 */
final class Patience {
    static final Duration LOOK = Duration.ofMillis(100);

    /** A thread that reads a socket, or waits for a static initialiser, looks like one that waits for a processor. */
    private static final int STILL_PER_WAITING = 3;

    /** Ends a call that does a little of everything. */
    private static final int LOOKS_PER_WAITING = 20;

    private final Duration limit;
    private final long maxWaiting;
    private long lastNanos = -1;
    private long computed;
    private int waiting;
    private int still;
    private int looks;

    /** The call may compute for this long, or wait for this long. */
    Patience(Duration limit) {
        this.limit = limit;
        this.maxWaiting = limit.dividedBy(LOOK);
    }

    /** Notes a look, and returns the reason to give up; null if there is none yet. */
    @Nullable
    String after(Workers.Sign sign) {
        // The sum jumps when the worker begins to wait for another thread, and none computes for longer than a look.
        long gained = lastNanos < 0 ? 0 : Math.min(Math.abs(sign.processorNanos() - lastNanos), LOOK.toNanos());
        lastNanos = sign.processorNanos();
        computed += gained;
        waiting += sign.mayRun() ? 0 : 1;
        still = gained > 0 ? 0 : still + 1;
        looks++;
        if (computed >= limit.toNanos()) {
            return "computed for more than " + seconds();
        }
        var blocked = waiting >= maxWaiting
                || still >= STILL_PER_WAITING * maxWaiting
                || looks >= LOOKS_PER_WAITING * maxWaiting;
        return blocked ? "was blocked for more than " + seconds() : null;
    }

    private String seconds() {
        return limit.toSeconds() + " s";
    }
}
