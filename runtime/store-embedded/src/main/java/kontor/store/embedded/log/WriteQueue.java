package kontor.store.embedded.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The pending writes, bounded by their total size. */
public final class WriteQueue {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notEmpty = lock.newCondition();
    private final ArrayDeque<PendingWrite> writes = new ArrayDeque<>();
    private final long maxBytes;
    private long bytes;
    private boolean closed;
    private boolean woken;

    public WriteQueue(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds a write. Refused with KON-3503 when the queue is full, and with KON-3010 when the store is closed. */
    void add(PendingWrite write) {
        lock.lock();
        try {
            if (closed) {
                throw new KontorException(Code.STORE_CLOSED, "the store is closed");
            }
            if (!writes.isEmpty() && bytes + write.bytes() > maxBytes) {
                throw new KontorException(
                        Code.STORE_OVERLOADED,
                        "the store has " + bytes + " bytes of writes waiting; at most " + maxBytes
                                + " are allowed. Try again later");
            }
            writes.add(write);
            bytes += write.bytes();
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the wait in {@link #take}. */
    public void wake() {
        lock.lock();
        try {
            woken = true;
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Waits at most {@code nanos} for writes, and removes up to {@code upTo} bytes of them. The first is removed whatever its size. */
    List<PendingWrite> take(long upTo, long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (writes.isEmpty() && !closed && !woken && left > 0) {
                left = notEmpty.awaitNanos(left);
            }
            woken = false;
            var taken = new ArrayList<PendingWrite>();
            long sum = 0;
            while (!writes.isEmpty() && (taken.isEmpty() || sum + writes.peek().bytes() <= upTo)) {
                var write = writes.remove();
                sum += write.bytes();
                taken.add(write);
            }
            bytes -= sum;
            return taken;
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            notEmpty.signal();
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    public int depth() {
        lock.lock();
        try {
            return writes.size();
        } finally {
            lock.unlock();
        }
    }

    public long bytes() {
        lock.lock();
        try {
            return bytes;
        } finally {
            lock.unlock();
        }
    }
}
