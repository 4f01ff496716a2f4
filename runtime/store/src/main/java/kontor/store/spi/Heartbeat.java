package kontor.store.spi;

import java.time.Duration;
import java.util.function.Supplier;

/** Tells whether another process is running, from a value that it keeps changing. It uses only the observer's clock. Not thread-safe. */
public final class Heartbeat {
    private final Supplier<Duration> elapsed;
    private Object last;
    private Duration changedAt;

    /** Begins to watch, with a monotonic clock and the value that the process has now. */
    public Heartbeat(Supplier<Duration> elapsed, Object first) {
        this.elapsed = elapsed;
        this.last = first;
        this.changedAt = elapsed.get();
    }

    /** Takes the present value, and returns whether it has been the same for this long. */
    public boolean hasStopped(Object value, Duration silence) {
        var now = elapsed.get();
        if (!value.equals(last)) {
            last = value;
            changedAt = now;
        }
        return now.minus(changedAt).compareTo(silence) >= 0;
    }
}
