package kontor.ingress.routes.operations;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Notices a load balancer: unlike a script that waits for the start, it goes on asking after the node has said that it is ready. */
public final class ReadinessPolls {
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(500);
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(35);

    private final InstantSource clock;
    private Instant latest = Instant.MIN;
    private Instant previous = Instant.MIN;

    public ReadinessPolls(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void answeredReady() {
        var now = clock.instant();
        if (now.isAfter(latest.plus(SHORTEST_INTERVAL))) {
            previous = latest;
            latest = now;
        }
    }

    /** Whether the last two polls both came within two of the longest intervals. */
    public synchronized boolean isPolled() {
        return previous.isAfter(clock.instant().minus(LONGEST_INTERVAL.multipliedBy(2)));
    }
}
