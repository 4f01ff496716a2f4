package kontor.ingress.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/** Response times in buckets that grow by 25% each: cheap to record, and accurate to an eighth. */
final class LatencyHistogram {
    private static final double GROWTH = 1.25;
    private static final double FIRST_NANOS = 50_000;
    private static final int BUCKETS = 80;

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);

    void record(long nanos) {
        int bucket = nanos <= FIRST_NANOS ? 0 : (int) (Math.log(nanos / FIRST_NANOS) / Math.log(GROWTH)) + 1;
        counts.incrementAndGet(Math.min(bucket, BUCKETS - 1));
    }

    /** Returns the counts since the previous call. */
    Snapshot snapshotAndReset() {
        var snapshot = new long[BUCKETS];
        for (int i = 0; i < BUCKETS; i++) {
            snapshot[i] = counts.getAndSet(i, 0);
        }
        return new Snapshot(snapshot);
    }

    /** The counts of one interval. */
    record Snapshot(long[] counts) {
        /** Returns a quantile (0 to 1) in milliseconds; 0 if nothing was recorded. */
        double quantileMillis(double quantile) {
            long all = 0;
            for (long count : counts) {
                all += count;
            }
            long wanted = (long) Math.ceil(all * quantile);
            long seen = 0;
            for (int i = 0; i < counts.length && all > 0; i++) {
                seen += counts[i];
                if (seen >= wanted) {
                    return FIRST_NANOS * Math.pow(GROWTH, i) / 1e6;
                }
            }
            return 0;
        }
    }
}
