package kontor.node.ownership;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The pause between two looks at a marker that is being watched. */
final class Pauses {
    static final Duration BRIEF = Duration.ofMillis(250);

    private Pauses() {}

    /** Returns false if the thread was interrupted. */
    static boolean briefly() {
        LockSupport.parkNanos(BRIEF.toNanos());
        return !Thread.currentThread().isInterrupted();
    }
}
