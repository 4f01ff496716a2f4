package kontor.store.cassandra.log;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import kontor.kernel.backend.Parallel;
import kontor.kernel.port.Meters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Collects the store's metrics, limits the size of waiting writes, and tracks how long requests go unanswered. */
public final class CassandraMetrics {
    private static final Duration TROUBLE_AFTER = Duration.ofSeconds(3);
    private final Meters meters;
    private final long maxQueueBytes;
    private final LongAdder writes = new LongAdder();
    private final LongAdder entries = new LongAdder();
    private final LongAdder entryBytes = new LongAdder();
    private final LongAdder changes = new LongAdder();
    private final LongAdder commitNanos = new LongAdder();
    private final LongAdder reads = new LongAdder();
    private final LongAdder readNanos = new LongAdder();
    private final LongAdder unanswered = new LongAdder();
    private final AtomicLong waitingWrites = new AtomicLong();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final ConcurrentHashMap<Integer, Long> commitStarts = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Integer, Long> unansweredSince = new ConcurrentHashMap<>();

    public CassandraMetrics(Meters meters, long maxQueueBytes) {
        this.meters = meters;
        this.maxQueueBytes = maxQueueBytes;
    }

    // --- waiting writes

    /**
     * Counts a write as waiting until {@link #release}. Refused with KON-3503 if too many bytes are waiting already.
     */
    public void admit(long bytes) {
        long now = waitingBytes.addAndGet(bytes);
        if (now > maxQueueBytes && now > bytes) {
            waitingBytes.addAndGet(-bytes);
            throw new KontorException(
                    Code.STORE_OVERLOADED,
                    "the store has " + (now - bytes) + " bytes of writes waiting; at most " + maxQueueBytes
                            + " may. Try again later");
        }
        waitingWrites.incrementAndGet();
    }

    public void release(long bytes, boolean written) {
        waitingBytes.addAndGet(-bytes);
        waitingWrites.decrementAndGet();
        if (written) {
            writes.increment();
        }
    }

    // --- log entries

    void commitStarted(int shard, int bytes) {
        // A retried append is timed from its first attempt.
        if (commitStarts.putIfAbsent(shard, System.nanoTime()) == null) {
            entryBytes.add(bytes);
        }
    }

    void commitEnded(int shard, int applied) {
        changes.add(applied);
        var from = commitStarts.remove(shard);
        if (from != null) {
            long nanos = System.nanoTime() - from;
            entries.increment();
            commitNanos.add(nanos);
            meters.committed(nanos);
        }
    }

    // --- responses

    void requestSent(int shard) {
        unansweredSince.putIfAbsent(shard, System.nanoTime());
    }

    void responseReceived(int shard) {
        unansweredSince.remove(shard);
    }

    void unanswered() {
        unanswered.increment();
    }

    /** Describes the longest wait of a shard for a response if it is too long, else returns null. */
    @Nullable
    public String trouble() {
        long now = System.nanoTime();
        long longest = unansweredSince.values().stream()
                .mapToLong(from -> now - from)
                .max()
                .orElse(0);
        return longest < TROUBLE_AFTER.toNanos()
                ? null
                : "Cassandra has not answered for " + longest / 1_000_000_000
                        + " s; writes wait, and nothing that was acknowledged is lost";
    }

    /** Starts a read and measures its duration. A refusal that it throws fails its stage. */
    public <T> CompletionStage<T> read(Supplier<CompletionStage<T>> request) {
        return Parallel.catching(() -> timeRead(request.get()));
    }

    private <T> CompletionStage<T> timeRead(CompletionStage<T> request) {
        long from = System.nanoTime();
        return request.whenComplete((_, _) -> {
            long nanos = System.nanoTime() - from;
            reads.increment();
            readNanos.add(nanos);
            meters.read(nanos);
        });
    }

    /** Returns the metrics under Prometheus names: totals are counters, the others are gauges. */
    public Map<String, Double> all() {
        var result = new LinkedHashMap<String, Double>();
        result.put("store_writes_total", (double) writes.sum());
        result.put("store_commits_total", (double) entries.sum());
        result.put("store_commit_seconds_total", commitNanos.sum() / 1e9);
        result.put("store_entry_bytes_total", (double) entryBytes.sum());
        result.put("store_changes_total", (double) changes.sum());
        result.put("store_queue_writes", (double) waitingWrites.get());
        result.put("store_queue_bytes", (double) waitingBytes.get());
        result.put("store_reads_total", (double) reads.sum());
        result.put("store_read_seconds_total", readNanos.sum() / 1e9);
        result.put("store_unanswered_total", (double) unanswered.sum());
        return result;
    }
}
