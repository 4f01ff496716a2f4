package kontor.store.cassandra;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import kontor.kernel.port.Write;
import kontor.sdk.KontorException;
import kontor.store.cassandra.LogStorage.Checkpoint;
import kontor.store.cassandra.LogStorage.Owner;
import org.jspecify.annotations.Nullable;

/**
 * The log of one shard as this node sees it. Only the owner of the shard's newest epoch adds to it, and what is added is what
 * counts: the tables follow.
 *
 * <p>A batch of writes becomes one entry. It is added to the log, then the epoch is read: when it still is ours, nobody had
 * claimed the shard by the time the entry was at a quorum, so every later owner finds the entry. Only then are its changes
 * carried out, and only after that is it acknowledged. Whoever claims the shard carries out once more what it finds after the
 * mark, so an owner may die anywhere. An owner that was claimed from meanwhile learns so from the epoch; its entry is before or
 * after the first of the next epoch, where it counts or not, and its changes are not carried out by it.
 */
final class ShardLog {
    /** The code of a write that is refused because its epoch is over. */
    static final String FENCED = "KON-3020";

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
     * How much goes into an entry, and how often a mark is set.
     *
     * @param writes writes at most
     * @param bytes of the writes, at most, unless one alone is larger
     * @param checkpointInterval entries from one mark to the next
     */
    record Limits(int writes, long bytes, int checkpointInterval) {}

    /** Time and threads. */
    interface Environment {
        /** Microseconds since 1970. */
        long micros();

        /** Calls back after a while, on a thread that may not be blocked. */
        void schedule(Duration pause, Runnable action);

        /** The storage has not answered for the first, second, … time; 0 when it answers again. */
        void unanswered(int shard, int failures);
    }

    /** A write that waits, and how many bytes it has. */
    private record QueuedWrite(Write write, long epoch, long bytes, CompletableFuture<Void> done) {}

    /** What an owner keeps. */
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

    // --- owning

    /** Claims the shard for this node; answers its epoch once everything that counts before it is carried out. */
    CompletionStage<Long> own() {
        loseOwnership(fenced("the shard is being claimed anew"));
        var hint = retry(() -> storage.checkpoint(shard));
        return retry(() -> storage.owner(shard))
                .thenCompose(seen -> retry(() -> storage.claim(shard, seen))
                        .thenCompose(ours -> ours
                                ? hint.thenCompose(checkpoint -> recover(new Owner(seen.epoch() + 1, seen.epochStarts()), checkpoint))
                                : own()));
    }

    // The owner before may go on marking and deleting until it learns of the claim. What was read after a mark is all
    // there is only where that still is the last mark once it has been read.
    private CompletionStage<Long> recover(Owner owner, Checkpoint checkpoint) {
        return retry(() -> storage.tail(shard, checkpoint.sequence()))
                .thenCompose(tail -> retry(() -> storage.checkpoint(shard))
                        .thenCompose(now -> now.sequence() > checkpoint.sequence()
                                ? recover(owner, now)
                                : open(owner, checkpoint, entriesThatCount(owner.epochStarts(), checkpoint.sequence(), tail))));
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
                .thenCompose(ours -> ours ? applyAll(entries, 0).thenApply(_ -> becomeOwner(owner.epoch(), end)) : own());
    }

    private long becomeOwner(long epoch, Checkpoint end) {
        synchronized (this) {
            if (closed) {
                throw closed();
            }
            ownership = new Ownership(epoch, planners.get(), end);
        }
        // Saves the next owner work; nothing waits for it.
        storage.saveCheckpoint(shard, end).exceptionally(_ -> null);
        return epoch;
    }

    private CompletionStage<Void> applyAll(List<LogEntry> entries, int from) {
        return from == entries.size()
                ? CompletableFuture.completedStage(null)
                : retry(() -> storage.apply(entries.get(from))).thenCompose(_ -> applyAll(entries, from + 1));
    }

    /** The entries that count: of each place the one whose epoch owned it, up to the first gap. */
    static List<LogEntry> entriesThatCount(Map<Long, Long> epochStarts, long after, List<LogEntry> tail) {
        var bySequence = new HashMap<Long, LogEntry>();
        for (var entry : tail) {
            if (entry.epoch() == ownerOf(epochStarts, entry.sequence())) {
                bySequence.put(entry.sequence(), entry);
            }
        }
        var entries = new ArrayList<LogEntry>();
        for (long position = after + 1; bySequence.containsKey(position); position++) {
            entries.add(bySequence.get(position));
        }
        return entries;
    }

    private static long ownerOf(Map<Long, Long> epochStarts, long sequence) {
        return epochStarts.entrySet().stream()
                .filter(first -> first.getValue() <= sequence)
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElse(0);
    }

    // Of the epochs that began before the mark's end only the last can own what comes after it.
    private static Map<Long, Long> relevantStarts(Map<Long, Long> epochStarts, long checkpointed) {
        long last = ownerOf(epochStarts, checkpointed + 1);
        var result = new HashMap<>(epochStarts);
        result.keySet().removeIf(epoch -> epoch < last);
        return result;
    }

    /** Whether an epoch is this node's, as far as it knows. */
    synchronized boolean owns(long epoch) {
        return ownership != null && ownership.epoch == epoch;
    }

    /** Whether an epoch still is this node's, asked of the storage. */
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
                return CompletableFuture.failedStage(fenced(
                        "epoch " + epoch + " of it is over" + (ownership == null ? "" : ", " + ownership.epoch + " is on")));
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
            var written = write(owner, batch).toCompletableFuture();
            // A store that answers at once must not make the stack deeper with each batch.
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
        return retry(() -> owner.rows.prepare(batch.stream().map(QueuedWrite::write).toList()))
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

    // Also asked where all writes of a batch are refused: a later owner's may be what they do not follow.
    private CompletionStage<Void> checkEpoch(Ownership owner) {
        return retry(() -> storage.epoch(shard))
                .thenCompose(epoch -> epoch == owner.epoch
                        ? CompletableFuture.completedStage(null)
                        : CompletableFuture.failedStage(superseded(epoch, owner.epoch)));
    }

    // A write that breaks the order fails alone.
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

    // Later marks only save a later owner work; one that fails is set again soon, so that what is before it is deleted.
    private void checkpointIfDue(Ownership owner) {
        long before = owner.checkpointed;
        if (owner.sequence - before >= limits.checkpointInterval()) {
            owner.checkpointed = owner.sequence;
            var checkpoint = new Checkpoint(owner.sequence, owner.writeTimestamp);
            storage.saveCheckpoint(shard, checkpoint).exceptionally(_ -> {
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

    /** Takes no more writes; those that wait fail. */
    void close() {
        synchronized (this) {
            closed = true;
        }
        loseOwnership(closed());
    }

    // --- failures

    // What may have failed only for now is asked again until it is answered: nobody can say what became of it before.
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
                    if (!cause.code().equals(Cql.UNREACHABLE)) {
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
                FENCED,
                "shard " + shard + " belongs to another owner now (" + reason
                        + "); nothing was acknowledged. The shard starts anew where it belongs");
    }

    private KontorException superseded(long newest, long epoch) {
        return fenced("epoch " + newest + " has begun, this was " + epoch);
    }

    private KontorException closed() {
        return new KontorException("KON-3010", "the store is closed");
    }

    private static KontorException cause(Throwable failure) {
        var cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof KontorException known
                ? known
                : new KontorException("KON-3501", "the store failed: " + cause, cause);
    }
}
