package kontor.store.embedded.sqlite;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import kontor.kernel.port.Meters;

/** The counters and gauges of the embedded store. */
public final class EmbeddedMetrics {
    private final LongAdder writes = new LongAdder();
    private final LongAdder commits = new LongAdder();
    private final LongAdder entryBytes = new LongAdder();
    private final LongAdder tableCommits = new LongAdder();
    private final LongAdder commitNanos = new LongAdder();
    private final LongAdder checkpoints = new LongAdder();
    private final LongAdder checkpointsHeldUp = new LongAdder();
    private final LongAdder checkpointNanos = new LongAdder();
    private final LongAdder reads = new LongAdder();
    private final LongAdder readNanos = new LongAdder();
    private final Map<String, Long> vectors = new ConcurrentHashMap<>();
    private final Map<String, Long> skippedVectors = new ConcurrentHashMap<>();
    private final AtomicLong walPages = new AtomicLong();
    private final AtomicLong lastBatch = new AtomicLong();
    private final Meters meters;

    public EmbeddedMetrics(Meters meters) {
        this.meters = meters;
    }

    public void tablesCommitted() {
        tableCommits.increment();
    }

    public void committed(int batch, int bytes, long nanos) {
        entryBytes.add(bytes);
        writes.add(batch);
        commits.increment();
        commitNanos.add(nanos);
        lastBatch.set(batch);
        meters.committed(nanos);
    }

    void checkpointed(long nanos, boolean complete) {
        checkpoints.increment();
        checkpointNanos.add(nanos);
        if (!complete) {
            checkpointsHeldUp.increment();
        }
    }

    public void read(long nanos) {
        reads.increment();
        readNanos.add(nanos);
        meters.read(nanos);
    }

    void walPages(long pages) {
        walPages.set(pages);
    }

    /** Records how many vectors a noun has, and how many a search skipped for their length. Returns whether skipping has just begun. */
    public boolean searched(String noun, long all, long others) {
        vectors.put(noun, all);
        var before = skippedVectors.put(noun, others);
        return others > 0 && (before == null || before == 0);
    }

    private static double sum(Map<String, Long> byNoun) {
        return byNoun.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the metrics under their Prometheus names: those that end in {@code _total} are counters, the others gauges. */
    public Map<String, Double> snapshot(int queuedWrites, long queuedBytes, int readsWaiting, boolean copying) {
        var result = new LinkedHashMap<String, Double>();
        result.put("store_writes_total", (double) writes.sum());
        result.put("store_commits_total", (double) commits.sum());
        result.put("store_commit_seconds_total", commitNanos.sum() / 1e9);
        result.put("store_entry_bytes_total", (double) entryBytes.sum());
        result.put("store_table_commits_total", (double) tableCommits.sum());
        result.put("store_batch_last", (double) lastBatch.get());
        result.put("store_queue_writes", (double) queuedWrites);
        result.put("store_queue_bytes", (double) queuedBytes);
        result.put("store_log_pages", (double) walPages.get());
        result.put("store_checkpoint_running", copying ? 1.0 : 0.0);
        result.put("store_checkpoints_total", (double) checkpoints.sum());
        result.put("store_checkpoints_held_up_total", (double) checkpointsHeldUp.sum());
        result.put("store_checkpoint_seconds_total", checkpointNanos.sum() / 1e9);
        result.put("store_reads_total", (double) reads.sum());
        result.put("store_read_seconds_total", readNanos.sum() / 1e9);
        result.put("store_reads_waiting", (double) readsWaiting);
        result.put("store_vectors", sum(vectors));
        result.put("store_vectors_passed_over", sum(skippedVectors));
        return result;
    }
}
