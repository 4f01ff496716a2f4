package kontor.kernel.rate;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.github.bucket4j.local.SynchronizationStrategy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.sdk.Allowance;
import kontor.sdk.Rate;

/**
 * Token buckets by key and rate. A bucket holds one token for each use that the rate allows per period; each use takes
 * one, and they refill evenly. A caller that has been idle may therefore spend a whole period's uses in one burst.
 *
 * <p>A full bucket carries no information and can be dropped. The number of buckets is bounded: beyond the limit the
 * least recently used are evicted, which resets their counts. Not thread-safe.
 */
public final class Buckets {
    /** The maximum number of buckets. */
    public static final int MOST = 10_000;

    private final int capacity;
    private final Map<Name, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true);
    private final SuppliedTime time = new SuppliedTime();

    private record Name(String key, Rate rate) {}

    /** The time that the caller passed in. */
    private static final class SuppliedTime implements TimeMeter {
        private long nanos;

        @Override
        public long currentTimeNanos() {
            return nanos;
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }

    public Buckets() {
        this(MOST);
    }

    Buckets(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Takes one token if one is available.
     *
     * @param key the key whose use is counted
     * @param rate the key's allowed rate
     * @param nanos the time, in nanoseconds from an arbitrary origin
     */
    public Allowance take(String key, Rate rate, long nanos) {
        time.nanos = nanos;
        var name = new Name(key, rate);
        var bucket = buckets.get(name);
        if (bucket == null) {
            if (buckets.size() >= capacity) {
                makeRoom();
            }
            bucket = full(rate);
            buckets.put(name, bucket);
        }
        var taken = bucket.tryConsumeAndReturnRemaining(1);
        var wait = taken.isConsumed() ? Duration.ZERO : Duration.ofNanos(taken.getNanosToWaitForRefill());
        return new Allowance(taken.isConsumed(), rate.amount(), taken.getRemainingTokens(), wait);
    }

    private Bucket full(Rate rate) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(rate.amount()).refillGreedy(rate.amount(), rate.period()))
                .withCustomTimePrecision(time)
                .withSynchronizationStrategy(SynchronizationStrategy.NONE)
                .build();
    }

    // Frees a quarter at once, so that a full scan is rare.
    private void makeRoom() {
        buckets.entrySet()
                .removeIf(entry -> entry.getValue().getAvailableTokens()
                        >= entry.getKey().rate().amount());
        var oldest = buckets.entrySet().iterator();
        for (int excess = buckets.size() - (capacity - Math.max(1, capacity / 4)); excess > 0; excess--) {
            oldest.next();
            oldest.remove();
        }
    }

    int size() {
        return buckets.size();
    }
}
