package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts what the backup's threads achieve, and tells the log, the metrics and {@code doctor} about their failures. */
final class BackupHealth {
    private static final Logger LOG = LoggerFactory.getLogger(BackupHealth.class);

    enum Job {
        SHIPPING,
        UPKEEP,
        /** Replaces a damaged base or log with a new base. */
        REPAIR,
        INSPECTION
    }

    /** Completes when the place has answered, or has failed to. */
    final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    /** Completes when the store can be restored or that has failed; exceptionally if the place belongs to another. */
    final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

    private final SpoolFolder folder;
    private final String address;
    private final Map<Job, String> troubles = new EnumMap<>(Job.class);
    private final Map<String, String> databaseTroubles = new TreeMap<>();
    private final LongAdder failures = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder bases = new LongAdder();
    private volatile boolean failing;

    BackupHealth(SpoolFolder folder, String address) {
        this.folder = folder;
        this.address = address;
        publish();
    }

    void answered() {
        answer.complete(true);
    }

    void sent(long size) {
        bytes.add(size);
    }

    void sentBase(long size) {
        bytes.add(size);
        bases.increment();
    }

    /** Returns whether the job was failing. */
    synchronized boolean succeeded(Job job) {
        if (troubles.remove(job) == null) {
            return false;
        }
        publish();
        if (!failing) {
            LOG.info("the backup in {} works again", address);
        }
        return true;
    }

    synchronized void failed(Job job, Throwable failure) {
        failures.increment();
        var refusal = failure instanceof KontorException e && Code.BACKUP_OF_ANOTHER.is(e.code()) ? e : null;
        var text = refusal != null
                ? refusal.toString()
                : Code.BACKUP_BEHIND + " the backup in " + address + " fails, and is retried: "
                        + (failure instanceof Damage damage ? damage.text() : failure);
        var isNew = troubles.put(job, text) == null;
        publish();
        // A start that still waits reports the refusal itself.
        if (refusal == null ? isNew : !outcome.completeExceptionally(refusal)) {
            LOG.warn("{}", text);
        }
        answer.complete(false);
        outcome.complete(false);
    }

    synchronized void reportReplica(String database, @Nullable KontorException failure) {
        if (failure != null) {
            failures.increment();
            if (databaseTroubles.put(database, failure.toString()) == null) {
                LOG.warn("{}", failure.toString());
            }
            publish();
        } else if (databaseTroubles.remove(database) != null) {
            publish();
        }
    }

    private void publish() {
        var shown = troubles.isEmpty() ? databaseTroubles.values() : troubles.values();
        failing = !shown.isEmpty();
        try {
            if (failing) {
                Files.writeString(folder.trouble(), shown.iterator().next());
            } else {
                Files.deleteIfExists(folder.trouble());
            }
        } catch (IOException e) {
            LOG.debug("doctor will not learn of the backup's state", e);
        }
    }

    void addTo(Map<String, Double> figures) {
        figures.put("store_backup_failing", failing ? 1.0 : 0.0);
        figures.put("store_backup_failures_total", (double) failures.sum());
        figures.put("store_backup_bytes_total", (double) bytes.sum());
        figures.put("store_backup_bases_total", (double) bases.sum());
    }
}
