package kontor.node;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Deadlines that only end a hang. They say nothing about speed, so they are far beyond what a busy machine needs.
 * {@code -Dkontor.patience=SECONDS} shortens or extends them.
 */
public final class Patience {
    /** For an answer, or for something to happen in a node. */
    public static final Duration USUAL = Duration.ofSeconds(Long.getLong("kontor.patience", 180));

    /** For a process, or for a whole load. */
    public static final Duration LONG = USUAL.multipliedBy(10);

    private Patience() {}

    /** Pauses before the next look: the longer the wait has been, the longer, because looking takes processor time from the node.
     *
     * @param since the {@link System#nanoTime} at which the wait began
     */
    public static void pause(long since) {
        LockSupport.parkNanos(Math.clamp(
                (System.nanoTime() - since) / 5,
                Duration.ofMillis(20).toNanos(),
                Duration.ofMillis(200).toNanos()));
    }
}
