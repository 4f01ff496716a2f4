package kontor.store.postgres;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import kontor.kernel.port.Meters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Counts what a store does, and knows whether its writers are held up. */
final class Figures {
    private static final Duration TROUBLE_AFTER = Duration.ofSeconds(3);
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** A writer's last failure, and since when it has not succeeded. */
    private record Outage(KontorException cause, long since) {}

    private final Meters meters;
    private final LongAdder writes = new LongAdder();
    private final LongAdder commits = new LongAdder();
    private final LongAdder rows = new LongAdder();
    private final LongAdder reads = new LongAdder();
    private final LongAdder unanswered = new LongAdder();
    private volatile int lastBatch;
    private final List<Health> writers = new CopyOnWriteArrayList<>();

    Figures(Meters meters) {
        this.meters = meters;
    }

    void committed(int batch, long changedRows, long nanos) {
        writes.add(batch);
        commits.increment();
        rows.add(changedRows);
        lastBatch = batch;
        meters.committed(nanos);
    }

    void read(long nanos) {
        reads.increment();
        meters.read(nanos);
    }

    /** Returns the health of one more writer. */
    Health addWriter() {
        var health = new Health();
        writers.add(health);
        return health;
    }

    /** Returns why writes wait, unless it may be over in a moment. */
    @Nullable
    KontorException trouble() {
        for (var writer : writers) {
            var trouble = writer.trouble();
            if (trouble != null) {
                return trouble;
            }
        }
        return null;
    }

    /** Whether one writer is held up. */
    final class Health {
        private volatile @Nullable Outage outage;
        private volatile @Nullable Long askedAt;

        void asking() {
            askedAt = System.nanoTime();
        }

        /** Notes that the writer has done its work, and returns whether that ends an outage. */
        boolean succeeded() {
            boolean wasOut = outage != null;
            outage = null;
            return wasOut;
        }

        void answered() {
            askedAt = null;
        }

        /** Notes a failure of the writer, and returns whether its cause is new. */
        boolean failed(KontorException cause) {
            var before = outage;
            unanswered.increment();
            outage = new Outage(cause, before == null ? System.nanoTime() : before.since());
            return before == null || !before.cause().code().equals(cause.code());
        }

        private @Nullable KontorException trouble() {
            var out = outage;
            var asked = askedAt;
            long now = System.nanoTime();
            if (out != null
                    && (now - out.since() > TROUBLE_AFTER.toNanos()
                            || Code.DISK_FULL.is(out.cause().code()))) {
                return out.cause();
            }
            return asked == null || now - asked < SILENCE.toNanos()
                    ? null
                    : new KontorException(
                            Code.POSTGRES_UNREACHABLE,
                            "PostgreSQL has not answered for "
                                    + Duration.ofNanos(now - asked).toSeconds()
                                    + " s; check it, and its synchronous standby if it has one");
        }
    }

    /** Returns the metrics under Prometheus names: totals are counters, the others are gauges. */
    Map<String, Double> all(WriteQueue queue) {
        var all = new LinkedHashMap<String, Double>();
        all.put("store_writes_total", writes.doubleValue());
        all.put("store_commits_total", commits.doubleValue());
        all.put("store_batch_last", (double) lastBatch);
        all.put("store_changes_total", rows.doubleValue());
        all.put("store_queue_writes", (double) queue.size());
        all.put("store_queue_bytes", (double) queue.bytes());
        all.put("store_reads_total", reads.doubleValue());
        all.put("store_unanswered_total", unanswered.doubleValue());
        return all;
    }
}
