package kontor.kernel.rate;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Lets a warning through once in a period for each of its subjects, of which there must be few. */
@ApiStatus.Internal
public final class LogLimit {
    private final Duration period;
    private final Map<String, Instant> logged = new HashMap<>();

    public LogLimit(Duration period) {
        this.period = period;
    }

    /** Returns whether to log now, and then begins the subject's next period. */
    public synchronized boolean allows(String subject, Instant now) {
        // The clock may have been set back.
        if (logged.get(subject) instanceof Instant last
                && Duration.between(last, now).abs().compareTo(period) < 0) {
            return false;
        }
        logged.put(subject, now);
        return true;
    }
}
