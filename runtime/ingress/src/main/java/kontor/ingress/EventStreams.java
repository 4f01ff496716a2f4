package kontor.ingress;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import kontor.sdk.KontorException;

/** The event streams that are open: bounded in number, ended together. */
final class EventStreams {
    private final Set<EventStream> open = ConcurrentHashMap.newKeySet();
    private final Semaphore free;
    private final int max;
    private volatile boolean closed;

    EventStreams(int max) {
        this.free = new Semaphore(max);
        this.max = max;
    }

    /** What a stream does while it is open. */
    @FunctionalInterface
    interface Body {
        void run(EventStream stream) throws IOException;
    }

    /** Takes one of the places; refused (KON-1504) when all are taken. Given back at the end of {@link #run}. */
    void reserve() {
        if (!free.tryAcquire()) {
            throw new KontorException(
                    "KON-1504", max + " event streams are open already (http.limits.streams); close one");
        }
    }

    void run(OutputStream out, Body body) throws IOException {
        var stream = new EventStream(out);
        open.add(stream);
        try {
            if (!closed) {
                body.run(stream);
            }
        } finally {
            open.remove(stream);
            free.release();
        }
    }

    int count() {
        return max - free.availablePermits();
    }

    /** Ends every stream. */
    void close() {
        closed = true;
        open.forEach(EventStream::close);
    }
}
