package kontor.ingress.server;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the requests in progress, so that a shutdown can wait for the last one. */
public final class ActiveRequests {
    private final AtomicInteger count = new AtomicInteger();
    private final CountDownLatch none = new CountDownLatch(1);
    private volatile boolean closed;

    /** Whether new requests are still accepted. */
    public boolean open() {
        return !closed;
    }

    void enter() {
        count.incrementAndGet();
    }

    void exit() {
        if (count.decrementAndGet() == 0 && closed) {
            none.countDown();
        }
    }

    public int count() {
        return count.get();
    }

    public void close() {
        closed = true;
        if (count.get() == 0) {
            none.countDown();
        }
    }

    /** Waits until no request is in progress; returns false on timeout. */
    public boolean awaitNone(Duration timeout) throws InterruptedException {
        return none.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
