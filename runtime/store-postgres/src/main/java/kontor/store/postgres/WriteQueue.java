package kontor.store.postgres;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The requests that wait for the writer. */
final class WriteQueue {
    private static final int MOST_WRITES = 1_000;
    private static final long MOST_BYTES = 4L << 20;

    /** A write. It counts against the queue's size until it has ended. */
    final class Waiting {
        private final int shard;
        private final long epoch;
        private final Write write;
        private final long size;
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        private Waiting(int shard, long epoch, Write write) {
            this.shard = shard;
            this.epoch = epoch;
            this.write = write;
            this.size = WriteSizes.of(write);
        }

        int shard() {
            return shard;
        }

        long epoch() {
            return epoch;
        }

        Write write() {
            return write;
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

    /** The work of one round; all of it is empty after a time without requests. */
    record Round(List<Claim> claims, List<Waiting> writes) {}

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final ArrayDeque<Waiting> writes = new ArrayDeque<>();
    private final List<Claim> claims = new ArrayList<>();
    private CompletableFuture<Void> last = CompletableFuture.allOf();
    private boolean closed;

    WriteQueue(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Refused with KON-3503 if too many bytes are waiting. */
    CompletionStage<Void> write(int shard, long epoch, Write write) {
        var waiting = new Waiting(shard, epoch, write);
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
            last = waiting.done;
            notifyAll();
        }
        return waiting.done;
    }

    synchronized CompletionStage<Long> claim(int shard) {
        refuseIfClosed();
        var claim = new Claim(shard, new CompletableFuture<>());
        claims.add(claim);
        notifyAll();
        return claim.epoch();
    }

    /** Completes with the last write so far. The writer ends them in their order. */
    synchronized CompletionStage<Void> settled() {
        return last.exceptionally(_ -> null);
    }

    synchronized void refuseIfClosed() {
        if (closed) {
            throw new KontorException(Code.STORE_CLOSED, "the store is closed");
        }
    }

    /** Waits a while for requests, and returns them; null once the queue is closed and empty. */
    @SuppressWarnings("WaitNotInLoop") // An empty round is harmless.
    synchronized @Nullable Round take(Duration patience) throws InterruptedException {
        if (writes.isEmpty() && claims.isEmpty()) {
            if (closed) {
                return null;
            }
            wait(patience.toMillis());
        }
        var round = new Round(List.copyOf(claims), new ArrayList<>());
        claims.clear();
        for (long taken = 0; !writes.isEmpty() && round.writes().size() < MOST_WRITES && taken < MOST_BYTES; ) {
            taken += writes.getFirst().size;
            round.writes().add(writes.removeFirst());
        }
        return round;
    }

    synchronized int size() {
        return writes.size();
    }

    long bytes() {
        return bytes.get();
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
