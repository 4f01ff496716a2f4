package kontor.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.pekko.cluster.CheckedClock;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Internal: compares the machine's clock with the database's every second, and reports a difference; see docs/internals/time.md. */
public final class ClockWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** A time that took longer to arrive says too little. */
    private static final Duration SLOWEST = Duration.ofSeconds(2);

    /** A smaller difference is only corrected: a database whose clock drifts must not take all nodes out of service at once. */
    private static final Duration FAR = Duration.ofSeconds(20);

    /** The closest of this many readings counts, because one of a database's servers may have a wrong clock. */
    private static final int READINGS = 3;

    private final CheckedClock clock;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile List<CheckedClock.Reading> readings = List.of();
    private boolean started;
    private boolean reported;

    ClockWatch(CheckedClock clock) {
        this.clock = clock;
    }

    /** Compares the clocks now, and from then on in the background. Does nothing the second time, or without a database clock. */
    public void start(Supplier<Optional<Instant>> database) {
        if (started) {
            return;
        }
        started = true;
        for (int i = 0; i < READINGS; i++) {
            if (!compare(database)) {
                return;
            }
        }
        // A virtual thread would wait behind the runs.
        Thread.ofPlatform().name("clock").daemon().start(() -> keepComparing(database));
    }

    private void keepComparing(Supplier<Optional<Instant>> database) {
        while (!closed.copy()
                .completeOnTimeout(false, PERIOD.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            compare(database);
        }
    }

    /** Returns false if the database has no clock. */
    boolean compare(Supplier<Optional<Instant>> database) {
        try {
            long asked = System.nanoTime();
            var time = database.get();
            if (time.isEmpty()) {
                return false;
            }
            if (System.nanoTime() - asked < SLOWEST.toNanos()) {
                observe(time.get());
            }
        } catch (RuntimeException e) {
            // The store reports its own outage.
            LOG.debug("the database's clock cannot be read", e);
        }
        report();
        return true;
    }

    private synchronized void observe(Instant time) {
        if (!closed.isDone()) {
            readings = Stream.concat(Stream.of(clock.observe(time)), readings.stream())
                    .limit(READINGS)
                    .toList();
        }
    }

    // It takes a clear improvement to end a warning, so that a difference at the limit does not fill the log.
    private void report() {
        var lead = lead();
        if (!reported && isBeyond(lead, CheckedClock.TOLERANCE)) {
            reported = true;
            LOG.warn("{} {}. No timer fires early; synchronize both clocks", Code.CLOCKS_DIFFER, describe(lead));
        } else if (reported && !isBeyond(lead, CheckedClock.TOLERANCE.dividedBy(2))) {
            reported = false;
            LOG.info("this machine's clock agrees with the database's again");
        }
    }

    /** Returns how far the machine's clock is ahead of the database's; zero if that is not known. */
    @ApiStatus.Internal
    public Duration lead() {
        return readings.stream()
                .map(clock::lead)
                .min(Comparator.comparing(Duration::abs))
                .orElse(Duration.ZERO);
    }

    /** Returns why the node is not ready, or null if the clocks are close enough. */
    public @Nullable String trouble() {
        var lead = lead();
        return isBeyond(lead, FAR) ? Code.CLOCKS_DIFFER + " " + describe(lead) : null;
    }

    /** Compares the clocks once, and describes the difference if a node would warn of it. */
    public static Optional<String> difference(Supplier<Optional<Instant>> database) {
        return Stream.generate(database)
                .limit(READINGS)
                .flatMap(Optional::stream)
                .map(time -> Duration.between(time, Instant.now()))
                .min(Comparator.comparing(Duration::abs))
                .filter(lead -> isBeyond(lead, CheckedClock.TOLERANCE))
                .map(ClockWatch::describe);
    }

    private static boolean isBeyond(Duration lead, Duration limit) {
        return lead.abs().compareTo(limit) > 0;
    }

    private static String describe(Duration lead) {
        return "this machine's clock is " + lead.abs().plusMillis(500).toSeconds() + " s "
                + (lead.isNegative() ? "behind" : "ahead of") + " the database's";
    }

    @Override
    public synchronized void close() {
        if (closed.complete(true) && !readings.isEmpty()) {
            clock.forget();
        }
    }
}
