package kontor.sdk;

import java.time.Duration;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;

/**
 * A retry policy: how often and when a failing run is retried before it is marked as failed.
 *
 * @param attempts the total number of attempts, at least 1
 * @param first the pause after the first failure, which doubles after each further one
 * @param longest the maximum pause
 */
public record Retry(int attempts, Duration first, Duration longest) {
    /** Ten attempts over about ten minutes. */
    public static final Retry DEFAULT = new Retry(10, Duration.ofSeconds(1), Duration.ofMinutes(20));

    public Retry {
        if (attempts < 1 || first.isNegative() || longest.compareTo(first) < 0) {
            throw new IllegalArgumentException(Code.INVALID_RETRY + " retry(" + attempts + ", " + first + ", " + longest
                    + "): expected attempts >= 1 and 0 <= first <= longest");
        }
    }

    /** Returns a policy of a single attempt. */
    public static Retry never() {
        return new Retry(1, Duration.ZERO, Duration.ZERO);
    }

    /** Returns a policy of this many attempts in total, with the default pauses. */
    public static Retry times(int attempts) {
        return new Retry(attempts, DEFAULT.first, DEFAULT.longest);
    }

    /** Returns the pause after this many failures, without jitter. */
    public Duration pause(int failures) {
        return new Backoff(first, longest).pause(failures);
    }
}
