package kontor.ingress.routes.live;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** What the live queries of a node may use together: a few reads at a time, and a part of the heap for their results. */
final class Budget {
    /** Ordinary requests use the same connections to the store, and should wait behind no more than these. */
    private static final int READS = 8;

    private final Semaphore turns = new Semaphore(READS, true);
    private final AtomicLong evaluations = new AtomicLong();
    private final long maxBytes;
    private long bytes;

    Budget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    <T> T inTurn(Supplier<T> evaluation) {
        turns.acquireUninterruptibly();
        try {
            evaluations.incrementAndGet();
            return evaluation.get();
        } finally {
            turns.release();
        }
    }

    /** Replaces a result by another, unless that is larger and does not fit. */
    synchronized boolean exchange(int before, int after) {
        var fits = after <= before || bytes - before + after <= maxBytes;
        bytes += fits ? after - before : 0;
        return fits;
    }

    synchronized void release(int size) {
        bytes -= size;
    }

    synchronized long bytes() {
        return bytes;
    }

    long evaluations() {
        return evaluations.get();
    }

    KontorException outOfMemory() {
        return new KontorException(
                Code.TOO_MANY_LIVE_QUERIES,
                "the results of this node's live queries would take more than " + maxBytes
                        + " bytes, an eighth of its heap; ask for fewer rows with limit");
    }
}
