package kontor.store.cassandra.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Write;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Retries;
import kontor.store.cassandra.log.LogStorage.Checkpoint;
import kontor.store.cassandra.log.LogStorage.Owner;
import org.jspecify.annotations.Nullable;

/**
 * The log of one shard, as this node sees it. Only the owner of the shard's newest epoch appends to it. The log is the
 * source of truth, and the tables follow it.
 *
 * <p>A batch of writes becomes one entry. The owner (1) appends the entry, (2) reads the epoch and stops if it has
 * changed, (3) applies the entry to the tables, and (4) acknowledges the writes. A new owner starts the next epoch,
 * reads the log after the checkpoint, records the sequence at which its epoch starts, and applies the last entry that
 * counts again.
 *
 * <p><b>Nothing is lost.</b> The epoch is read (2) after a quorum has the entry (1). If the epoch is unchanged, any
 * later claim comes after the append. The claimant reads the log after its claim, so it finds the entry, and applies it
 * unless the next one shows that this was done. An owner may therefore die at any step.
 *
 * <p><b>Nothing is repeated or comes back.</b> An owner that has lost the shard learns so at step 2. Its entry counts
 * only if its sequence precedes the next epoch's first entry ({@link #entriesThatCount}). Either way the old owner
 * neither applies nor acknowledges it. Applying an entry late or twice is harmless, because its changes carry their own
 * timestamps, and a new owner's timestamps start above those of the last entry that counts.
 *
 * <p>See docs/internals/cassandra.md.
 */
public final class ShardLog {
    private final int shard;
    private final LogStorage storage;
    private final Supplier<WritePlanner> planners;
    private final Limits limits;
    private final Environment environment;

    private final ArrayDeque<QueuedWrite> queue = new ArrayDeque<>();
    private @Nullable Ownership ownership;
    private boolean busy;
    private boolean closed;

    /**
     * The size of an entry, and the frequency of checkpoints.
     *
     * @param writes the maximum number of writes in an entry
     * @param bytes the maximum size of those writes, unless a single one is larger
     * @param checkpointInterval the number of entries from one checkpoint to the next
     */
    public record Limits(int writes, long bytes, int checkpointInterval) {}

    /** The clock, the timer and the monitoring, which a simulation replaces. */
    interface Environment {
        /** Returns the microseconds since 1970. */
        long micros();

        /** Runs an action after a delay, on a thread that must not be blocked. */
        void schedule(Duration pause, Runnable action);

        /** Runs the write of a batch, after a short wait for those of other shards, with which it can share requests. */
        CompletionStage<Void> inWave(Supplier<CompletionStage<Void>> write);

        /** Reports how many times in a row the storage has not responded, or 0 when it responds again. */
        void unanswered(int shard, int failures);
    }

    /** A write in the queue, with its size. */
    private record QueuedWrite(Write write, long epoch, long bytes, CompletableFuture<Void> done) {}

    /** The state of this node's ownership during one epoch. */
    private static final class Ownership {
        final long epoch;
        final WritePlanner rows;
        long sequence;
        long writeTimestamp;
        volatile long checkpointed;

        Ownership(long epoch, WritePlanner rows, Checkpoint end) {
            this.epoch = epoch;
            this.rows = rows;
            this.sequence = end.sequence();
            this.writeTimestamp = end.writeTimestamp();
            this.checkpointed = end.sequence();
        }
    }

    ShardLog(int shard, LogStorage storage, Supplier<WritePlanner> planners, Limits limits, Environment environment) {
        this.shard = shard;
        this.storage = storage;
        this.planners = planners;
        this.limits = limits;
        this.environment = environment;
    }

    // --- ownership

    /** Claims the shard for this node. Returns the new epoch once all earlier entries that count have been applied. */
    CompletionStage<Long> own() {
        loseOwnership(fenced("the shard is being claimed again"));
        var hint = retry(() -> storage.checkpoint(shard));
        return retry(() -> storage.owner(shard))
                .thenCompose(seen -> retry(() -> storage.claim(shard, seen))
                        .thenCompose(ours -> ours
                                ? hint.thenCompose(checkpoint ->
                                        recover(new Owner(seen.epoch() + 1, seen.epochStarts()), checkpoint))
                                : own()));
    }

    // The previous owner may move the checkpoint and delete entries until it learns of the claim. The tail is complete
    // only if the checkpoint is unchanged after the tail was read.
    private CompletionStage<Long> recover(Owner owner, Checkpoint checkpoint) {
        return retry(() -> storage.tail(shard, checkpoint.sequence()))
                .thenCompose(tail -> retry(() -> storage.checkpoint(shard))
                        .thenCompose(now -> now.sequence() > checkpoint.sequence()
                                ? recover(owner, now)
                                : open(
                                        owner,
                                        checkpoint,
                                        entriesThatCount(owner.epochStarts(), checkpoint.sequence(), tail))));
    }

    private CompletionStage<Long> open(Owner owner, Checkpoint checkpoint, List<LogEntry> entries) {
        var last = checkpoint;
        for (var entry : entries) {
            last = new Checkpoint(entry.sequence(), Math.max(last.writeTimestamp(), entry.lastWriteTimestamp()));
        }
        var end = last;
        var epochStarts = relevantStarts(owner.epochStarts(), checkpoint.sequence());
        epochStarts.put(owner.epoch(), end.sequence() + 1);
        return retry(() -> storage.open(shard, owner.epoch(), epochStarts))
                .thenCompose(ours ->
                        ours ? applyLast(entries).thenApply(_ -> becomeOwner(owner.epoch(), checkpoint, end)) : own());
    }

    private long becomeOwner(long epoch, Checkpoint previous, Checkpoint end) {
        synchronized (this) {
            if (closed) {
                throw closed();
            }
            ownership = new Ownership(epoch, planners.get(), end);
        }
        // Saves the next owner work; nothing waits for it.
        storage.saveCheckpoint(shard, end, previous.sequence()).exceptionally(_ -> null);
        return epoch;
    }

    // Nobody appends an entry before the previous one is applied, so only the last can be missing from the tables.
    private CompletionStage<Void> applyLast(List<LogEntry> entries) {
        return entries.isEmpty()
                ? CompletableFuture.completedStage(null)
                : retry(() -> storage.apply(entries.getLast()));
    }

    /** Returns the entries that count: for each sequence, the entry of the epoch that owned it, up to the first gap. */
    static List<LogEntry> entriesThatCount(Map<Long, Long> epochStarts, long after, List<LogEntry> tail) {
        var bySequence = new HashMap<Long, LogEntry>();
        for (var entry : tail) {
            if (entry.epoch() == ownerOf(epochStarts, entry.sequence())) {
                bySequence.put(entry.sequence(), entry);
            }
        }
        var entries = new ArrayList<LogEntry>();
        for (long sequence = after + 1; bySequence.containsKey(sequence); sequence++) {
            entries.add(bySequence.get(sequence));
        }
        return entries;
    }

    private static long ownerOf(Map<Long, Long> epochStarts, long sequence) {
        return epochStarts.entrySet().stream()
                .filter(start -> start.getValue() <= sequence)
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElse(0);
    }

    // Of the epochs that start at or before the entry after the checkpoint, only the last can own later sequences.
    private static Map<Long, Long> relevantStarts(Map<Long, Long> epochStarts, long checkpointed) {
        long last = ownerOf(epochStarts, checkpointed + 1);
        var result = new HashMap<>(epochStarts);
        result.keySet().removeIf(epoch -> epoch < last);
        return result;
    }

    /** Returns whether this node owns an epoch, as far as it knows. */
    synchronized boolean owns(long epoch) {
        return ownership != null && ownership.epoch == epoch;
    }

    /** Queries the storage whether this node still owns an epoch. */
    CompletionStage<Boolean> stillOwns(long epoch) {
        if (!owns(epoch)) {
            return CompletableFuture.completedStage(false);
        }
        return retry(() -> storage.epoch(shard)).thenApply(newest -> {
            if (newest != epoch && owns(epoch)) {
                loseOwnership(superseded(newest, epoch));
            }
            return newest == epoch;
        });
    }

    // --- writing

    /** Writes under an epoch; see {@link kontor.kernel.port.Store#write}. */
    CompletionStage<Void> write(Write write, long epoch, long bytes) {
        var done = new CompletableFuture<Void>();
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedStage(closed());
            }
            if (!owns(epoch)) {
                return CompletableFuture.failedStage(fenced("its epoch " + epoch + " is over"
                        + (ownership == null ? "" : ", " + ownership.epoch + " is current")));
            }
            queue.add(new QueuedWrite(write, epoch, bytes, done));
            if (busy) {
                return done;
            }
            busy = true;
        }
        drain();
        return done;
    }

    private void drain() {
        while (true) {
            List<QueuedWrite> batch;
            Ownership owner;
            synchronized (this) {
                batch = takeBatch();
                owner = ownership;
                if (batch.isEmpty()) {
                    busy = false;
                }
            }
            if (batch.isEmpty()) {
                return;
            }
            if (owner == null) {
                fail(batch, fenced("it was lost"));
                continue;
            }
            var written = environment.inWave(() -> write(owner, batch)).toCompletableFuture();
            // A storage that responds synchronously must not deepen the stack with each batch.
            if (written.isDone()) {
                complete(owner, batch, written);
                continue;
            }
            written.whenComplete((_, _) -> {
                complete(owner, batch, written);
                drain();
            });
            return;
        }
    }

    private List<QueuedWrite> takeBatch() {
        var batch = new ArrayList<QueuedWrite>();
        long bytes = 0;
        while (!queue.isEmpty() && batch.size() < limits.writes()) {
            bytes += queue.peek().bytes();
            if (bytes > limits.bytes() && !batch.isEmpty()) {
                break;
            }
            batch.add(queue.remove());
        }
        return batch;
    }

    private void complete(Ownership owner, List<QueuedWrite> batch, CompletableFuture<Void> written) {
        if (!written.isCompletedExceptionally()) {
            batch.forEach(one -> one.done().complete(null));
            checkpointIfDue(owner);
            return;
        }
        var failure = cause(written.exceptionNow());
        if (owns(owner.epoch)) {
            loseOwnership(failure);
        }
        fail(batch, failure);
    }

    private CompletionStage<Void> write(Ownership owner, List<QueuedWrite> batch) {
        return retry(() -> owner.rows.prepare(
                        batch.stream().map(QueuedWrite::write).toList()))
                .thenCompose(_ -> {
                    var changes = plan(owner, batch);
                    if (changes.isEmpty()) {
                        return checkEpoch(owner);
                    }
                    var writeTimestamp = Math.max(owner.writeTimestamp + 1, environment.micros());
                    var entry = new LogEntry(shard, owner.sequence + 1, owner.epoch, writeTimestamp, changes);
                    owner.sequence = entry.sequence();
                    owner.writeTimestamp = entry.lastWriteTimestamp();
                    return retry(() -> storage.append(entry))
                            .thenCompose(_ -> checkEpoch(owner))
                            .thenCompose(_ -> retry(() -> storage.apply(entry)));
                });
    }

    // Also called if all writes of a batch are refused: they may be out of order only because a later owner has
    // written.
    private CompletionStage<Void> checkEpoch(Ownership owner) {
        return retry(() -> storage.epoch(shard))
                .thenCompose(epoch -> epoch == owner.epoch
                        ? CompletableFuture.completedStage(null)
                        : CompletableFuture.failedStage(superseded(epoch, owner.epoch)));
    }

    // A write that is out of order fails alone.
    private List<CqlChange> plan(Ownership owner, List<QueuedWrite> batch) {
        var changes = new ArrayList<CqlChange>();
        for (var one : batch) {
            if (one.epoch() != owner.epoch) {
                one.done().completeExceptionally(fenced("epoch " + one.epoch() + " of its shard is over"));
                continue;
            }
            try {
                changes.addAll(owner.rows.plan(one.write()));
            } catch (KontorException e) {
                one.done().completeExceptionally(e);
            }
        }
        return changes;
    }

    // Checkpoints only save a later owner work. A failed one is repeated soon, so that old entries get deleted.
    private void checkpointIfDue(Ownership owner) {
        long before = owner.checkpointed;
        if (owner.sequence - before >= limits.checkpointInterval()) {
            owner.checkpointed = owner.sequence;
            var checkpoint = new Checkpoint(owner.sequence, owner.writeTimestamp);
            storage.saveCheckpoint(shard, checkpoint, before).exceptionally(_ -> {
                owner.checkpointed = before;
                return null;
            });
        }
    }

    private void loseOwnership(KontorException reason) {
        List<QueuedWrite> waiting;
        synchronized (this) {
            ownership = null;
            waiting = List.copyOf(queue);
            queue.clear();
        }
        fail(waiting, reason);
    }

    private static void fail(List<QueuedWrite> batch, KontorException reason) {
        batch.forEach(one -> one.done().completeExceptionally(reason));
    }

    /** Accepts no more writes, and fails the waiting ones. */
    void close() {
        synchronized (this) {
            closed = true;
        }
        loseOwnership(closed());
    }

    // --- failures

    // A transient failure is retried until there is a response, because the request's outcome is unknown until then.
    private <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request) {
        return retry(request, 0);
    }

    private <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request, int failures) {
        CompletionStage<T> response;
        try {
            response = request.get();
        } catch (RuntimeException e) {
            response = CompletableFuture.failedStage(e);
        }
        return response.thenApply(answer -> {
                    if (failures > 0) {
                        environment.unanswered(shard, 0);
                    }
                    return answer;
                })
                .exceptionallyCompose(failure -> {
                    var cause = cause(failure);
                    if (!Code.CASSANDRA_UNREACHABLE.is(cause.code())) {
                        return CompletableFuture.failedStage(cause);
                    }
                    synchronized (this) {
                        if (closed) {
                            return CompletableFuture.failedStage(closed());
                        }
                    }
                    environment.unanswered(shard, failures + 1);
                    var retried = new CompletableFuture<T>();
                    environment.schedule(
                            Retries.delay(failures),
                            () -> retry(request, failures + 1).whenComplete((answer, problem) -> {
                                if (problem == null) {
                                    retried.complete(answer);
                                } else {
                                    retried.completeExceptionally(cause(problem));
                                }
                            }));
                    return retried;
                });
    }

    private KontorException fenced(String reason) {
        return new KontorException(
                Code.FENCED,
                "shard " + shard + " belongs to another owner now (" + reason
                        + "); nothing was acknowledged. The shard restarts on the node that owns it");
    }

    private KontorException superseded(long newest, long epoch) {
        return fenced("epoch " + newest + " has begun, this was " + epoch);
    }

    private KontorException closed() {
        return new KontorException(Code.STORE_CLOSED, "the store is closed");
    }

    private static KontorException cause(Throwable failure) {
        var cause = Futures.cause(failure);
        return cause instanceof KontorException known
                ? known
                : new KontorException(Code.STORE_FAILED, "the store failed: " + cause, cause);
    }
}
