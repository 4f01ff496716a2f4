package kontor.connectors;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a delivery server is reachable. An outage is logged when it begins, once an hour, and when it ends, however many
 * deliveries are waiting.
 */
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);
    private static final Duration REMINDER = Duration.ofHours(1);
    // After a shorter outage the retries are due soon anyway, and a flapping server is left alone.
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(1);

    private final String server;
    private final InstantSource clock;
    private @Nullable Ongoing away;

    /**
     * An ongoing outage.
     *
     * @param since when it began
     * @param warned when it was last logged
     * @param tried when the last failed attempt began
     * @param reason why that attempt failed
     */
    private record Ongoing(Instant since, Instant warned, Instant tried, String reason) {}

    Outage(String server, InstantSource clock) {
        this.server = server;
        this.clock = clock;
    }

    Instant now() {
        return clock.instant();
    }

    /** Records that an attempt, begun at {@code tried}, could not reach the server or sign in. */
    synchronized void away(String reason, Instant tried) {
        var now = now();
        if (away != null && now.isBefore(away.warned.plus(REMINDER))) {
            away = new Ongoing(away.since, away.warned, tried, reason);
            return;
        }
        away = new Ongoing(away == null ? now : away.since, now, tried, reason);
        LOG.warn(
                "{} has accepted no deliveries since {}: {}. They stay queued, and each is retried for five days",
                server,
                away.since,
                reason);
    }

    /** Returns the reason for the outage if an attempt that began after this time has failed, otherwise null. */
    synchronized @Nullable String reasonSince(Instant time) {
        return away != null && away.tried.isAfter(time) ? away.reason : null;
    }

    /** Records that the server has answered. Returns whether the outage was so long that deliveries are waiting for a retry. */
    synchronized boolean recovered() {
        if (away == null) {
            return false;
        }
        var took = Duration.between(away.since, now());
        away = null;
        LOG.info("{} accepts deliveries again, after {} s", server, took.toSeconds());
        return took.compareTo(LONG_OUTAGE) >= 0;
    }
}
