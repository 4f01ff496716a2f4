package kontor.pekko.peer;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time between two bundles for a node: a fraction of the time that quick answers take anyway. Bundles therefore grow when the nodes are
 * saturated, and delay little when they are not.
 */
public final class BundleInterval {
    private static final long SHORTEST = Duration.ofMillis(1).toNanos();
    private static final long LONGEST = Duration.ofMillis(10).toNanos();
    private static final int INTERVALS_PER_ANSWER = 3;

    /** The lower quartile of the answers' times. A mean would follow the callers that wait for slow runs. */
    private final AtomicLong quartile = new AtomicLong(INTERVALS_PER_ANSWER * SHORTEST);

    /** Notes how long an answer has taken. */
    public void answeredAfter(long nanos) {
        // It rests where a quarter of the answers pull it down by 3 % and the others push it up by 1 %.
        quartile.updateAndGet(before -> Math.clamp(
                before * (nanos < before ? 97 : 101) / 100,
                INTERVALS_PER_ANSWER * SHORTEST,
                INTERVALS_PER_ANSWER * LONGEST));
    }

    public long nanos() {
        return quartile.get() / INTERVALS_PER_ANSWER;
    }
}
