package kontor.sdk.spi;

import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * Exponential back-off, without jitter.
 *
 * @param first the pause after the first failure, which doubles after each further one
 * @param longest the maximum pause
 */
@ApiStatus.Internal
public record Backoff(Duration first, Duration longest) {
    private static final int MAX_DOUBLINGS = 30;

    public static Backoff ofMillis(long first, long longest) {
        return new Backoff(Duration.ofMillis(first), Duration.ofMillis(longest));
    }

    /** Returns the pause after this many consecutive failures, counted from 1. */
    public Duration pause(int failures) {
        var doubled = first.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
        return doubled.compareTo(longest) > 0 ? longest : doubled;
    }
}
