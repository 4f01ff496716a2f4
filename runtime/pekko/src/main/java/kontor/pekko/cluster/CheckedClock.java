package kontor.pekko.cluster;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The machine's clock, for as long as it agrees with the database's. Otherwise it is the last credible time of the
 * database plus the time that has elapsed since. Each reading makes that comparison, so a jump never shows.
 */
public final class CheckedClock implements InstantSource {
    /** Two nodes then differ by less than the ten seconds that live streams look back. */
    public static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** The nodes of a process share the machine's clock, and so its correction. */
    public static final CheckedClock OF_PROCESS = new CheckedClock(Clock.systemUTC(), System::nanoTime);

    private final InstantSource machine;
    private final LongSupplier nanos;
    private volatile @Nullable Reference reference;

    /** A time of the database, and the moment at which it was known on the monotonic clock. */
    public record Reading(Instant time, long nanos) {}

    /** A reading is confirmed if the machine's clock has agreed with it, or with one from which it follows. */
    private record Reference(Reading reading, boolean confirmed) {}

    public CheckedClock(InstantSource machine, LongSupplier nanos) {
        this.machine = machine;
        this.nanos = nanos;
    }

    @Override
    public Instant instant() {
        var known = reference;
        var own = machine.instant();
        if (known == null) {
            return own;
        }
        var expected = current(known.reading());
        return agree(own, expected) ? own : expected;
    }

    /**
     * Returns by how much {@link #instant} may be ahead. If the clocks have never agreed, either may be the right one,
     * and a timer waits for both.
     */
    public Duration doubt() {
        var known = reference;
        if (known == null || known.confirmed()) {
            return Duration.ZERO;
        }
        var behind = lead(known.reading()).negated();
        return behind.compareTo(TOLERANCE) > 0 ? behind : Duration.ZERO;
    }

    /** Takes the database's time into account, unless it is that clock which has jumped. */
    public synchronized Reading observe(Instant database) {
        var reading = new Reading(database, nanos.getAsLong());
        var known = reference;
        if (agree(machine.instant(), database)) {
            reference = new Reference(reading, true);
        } else if (known == null || agree(current(known.reading()), database)) {
            reference = new Reference(reading, known != null && known.confirmed());
        }
        return reading;
    }

    /** Returns how far the machine's clock is ahead of the clock that was read. */
    public Duration lead(Reading reading) {
        return Duration.between(current(reading), machine.instant());
    }

    /** Returns to the machine's clock. */
    public synchronized void forget() {
        reference = null;
    }

    private Instant current(Reading reading) {
        return reading.time().plusNanos(nanos.getAsLong() - reading.nanos());
    }

    private static boolean agree(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(TOLERANCE) <= 0;
    }
}
