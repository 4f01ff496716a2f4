package kontor.store.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.rows.RowWrite;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for the writers. A shard is in one round at a time, so its writes stay in order. A further round begins beside
 * those in progress only for enough work, so that transactions stay large. The free writer with the lowest number takes it, because
 * threads and server processes that only take turns cost more than one.
 */
final class WriteQueue {
    private static final int MOST_WRITES = 1_000;
    private static final long MOST_BYTES = 4L << 20;

    /** With this much work, such as 40 small events with their runs, the fixed cost of a transaction is a small part. */
    static final long BYTES_FOR_FURTHER_ROUND = 96 << 10;

    /** The write of one shard. */
    record Part(int shard, long epoch, Write write) {}

    /** Returns the parts of writes, in order. */
    static List<Part> partsOf(List<Waiting> writes) {
        var parts = new ArrayList<Part>(writes.size());
        writes.forEach(write -> parts.addAll(write.parts));
        return parts;
    }

    /** An atomic write. It counts against the queue's size until it has ended. */
    final class Waiting {
        private final List<Part> parts;
        private final BitSet shards = new BitSet();
        private final long size;
        private final long arrived = System.nanoTime();
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        private Waiting(List<Part> parts) {
            this.parts = parts;
            long sum = 0;
            for (var part : parts) {
                shards.set(part.shard());
                sum += WriteSizes.of(part.write());
            }
            this.size = sum;
        }

        boolean has(int shard) {
            return shards.get(shard);
        }

        List<Part> parts() {
            return parts;
        }

        /** Returns the value of {@link System#nanoTime} at which it was queued. */
        long arrived() {
            return arrived;
        }

        // The items of an archive bring their positions, and depend on the items of other shards before them.
        private boolean needsTotalOrder() {
            return parts.getFirst().write() instanceof RowWrite;
        }

        void end(@Nullable Throwable failure) {
            if (!done.isDone()) {
                bytes.addAndGet(-size);
                var _ = failure == null ? done.complete(null) : done.completeExceptionally(failure);
            }
        }
    }

    /** A request for a shard's next epoch. */
    record Claim(int shard, CompletableFuture<Long> epoch) {}

    /** The work of one writer; all of it is empty after a time without requests. */
    static final class Round {
        final List<Claim> claims = new ArrayList<>();
        final List<Waiting> writes = new ArrayList<>();
        private final BitSet shards = new BitSet();
        private final long began = System.nanoTime();
        private int writer;
        private boolean isAlone;

        boolean isEmpty() {
            return claims.isEmpty() && writes.isEmpty();
        }
    }

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final List<Waiting> writes = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();
    private final List<Round> inProgress = new ArrayList<>();
    private final BitSet working = new BitSet();
    private final Map<Integer, Thread> threads = new HashMap<>();
    private long waitingBytes;
    private int waitingInTotalOrder;
    private long idleSince = System.nanoTime();
    private boolean closed;

    WriteQueue(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Refused with KON-3503 if too many bytes are waiting. */
    CompletionStage<Void> write(List<Part> parts) {
        var waiting = new Waiting(parts);
        synchronized (this) {
            refuseIfClosed();
            long before = bytes.get();
            if (before > 0 && before + waiting.size > maxBytes) {
                throw new KontorException(
                        Code.STORE_OVERLOADED,
                        "the store has " + before + " bytes of writes waiting; at most " + maxBytes
                                + " may. Try again later");
            }
            bytes.addAndGet(waiting.size);
            writes.add(waiting);
            count(waiting, 1);
            wakeWriterIfWorthwhile();
        }
        return waiting.done;
    }

    private void count(Waiting waiting, int sign) {
        waitingBytes += sign * waiting.size;
        waitingInTotalOrder += waiting.needsTotalOrder() ? sign : 0;
    }

    synchronized CompletionStage<Long> claim(int shard) {
        refuseIfClosed();
        var claim = new Claim(shard, new CompletableFuture<>());
        claims.add(claim);
        wakeWriterIfWorthwhile();
        return claim.epoch();
    }

    private void wakeWriterIfWorthwhile() {
        var next = threads.get(working.nextClearBit(0));
        if (next != null && mayBeginRound()) {
            LockSupport.unpark(next);
        }
    }

    private boolean mayBeginRound() {
        return inProgress.isEmpty()
                ? !writes.isEmpty() || !claims.isEmpty()
                : waitingBytes >= BYTES_FOR_FURTHER_ROUND && waitingInTotalOrder == 0 && !inProgress.getFirst().isAlone;
    }

    /** Completes when all writes so far have ended. */
    synchronized CompletionStage<Void> settled() {
        var open = Stream.concat(inProgress.stream().flatMap(round -> round.writes.stream()), writes.stream());
        return CompletableFuture.allOf(open.map(write -> write.done).toArray(CompletableFuture[]::new))
                .exceptionally(_ -> null);
    }

    synchronized void refuseIfClosed() {
        if (closed) {
            throw new KontorException(Code.STORE_CLOSED, "the store is closed");
        }
    }

    /**
     * Waits for a round for the writer with a number from 0, which must {@link #finish} it. After that much time without any, the first
     * writer gets an empty round. Returns null once the queue is closed and empty.
     */
    @Nullable
    Round take(int writer, Duration patience) {
        while (true) {
            synchronized (this) {
                threads.put(writer, Thread.currentThread());
                if (closed && writes.isEmpty() && claims.isEmpty()) {
                    threads.values().forEach(LockSupport::unpark);
                    return null;
                }
                var round = poll(writer, patience);
                if (round != null) {
                    return round;
                }
            }
            LockSupport.parkNanos(patience.toNanos());
        }
    }

    /** Like {@link #take}, but returns null instead of waiting. */
    synchronized @Nullable Round poll(int writer, Duration patience) {
        if (writer != working.nextClearBit(0)) {
            return null;
        }
        var round = mayBeginRound() ? nextRound() : null;
        if (round == null && inProgress.isEmpty() && System.nanoTime() - idleSince >= patience.toNanos()) {
            round = new Round();
        }
        if (round != null) {
            round.writer = writer;
            working.set(writer);
            inProgress.add(round);
            wakeWriterIfWorthwhile();
        }
        return round;
    }

    /** Takes the requests of the shards that are in no round. Returns null if they are too few for a further round. */
    private @Nullable Round nextRound() {
        var busy = new BitSet();
        inProgress.forEach(other -> busy.or(other.shards));
        var round = new Round();
        long taken = 0;
        for (var write : writes) {
            if (!busy.intersects(write.shards) && round.writes.size() < MOST_WRITES && taken < MOST_BYTES) {
                round.writes.add(write);
                taken += write.size;
            } else if (write.parts.size() > 1) {
                // Otherwise later writes could keep one of its shards busy for ever.
                busy.or(write.shards);
            }
        }
        if (!inProgress.isEmpty() && taken < BYTES_FOR_FURTHER_ROUND) {
            return null;
        }
        writes.removeAll(new HashSet<>(round.writes));
        for (var write : round.writes) {
            count(write, -1);
            round.shards.or(write.shards);
            round.isAlone |= write.needsTotalOrder();
        }
        claims.removeIf(claim -> !busy.get(claim.shard()) && round.claims.add(claim));
        round.claims.forEach(claim -> round.shards.set(claim.shard()));
        return round;
    }

    /** Releases the shards of a round whose requests have all ended. */
    synchronized void finish(Round round) {
        inProgress.remove(round);
        working.clear(round.writer);
        idleSince = System.nanoTime();
        wakeWriterIfWorthwhile();
    }

    /** Whether a round other than this one has been in progress for that long. */
    synchronized boolean isAnotherSlow(Round own, Duration limit) {
        return inProgress.stream()
                .anyMatch(round -> !round.equals(own) && System.nanoTime() - round.began > limit.toNanos());
    }

    synchronized int size() {
        return writes.size();
    }

    long bytes() {
        return bytes.get();
    }

    synchronized void close() {
        closed = true;
        threads.values().forEach(LockSupport::unpark);
    }
}
