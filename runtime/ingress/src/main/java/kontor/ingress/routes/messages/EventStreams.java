package kontor.ingress.routes.messages;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import kontor.sdk.KontorException;

/** The open event streams. Their number is limited, and a shutdown ends them all. */
public final class EventStreams {
    private final Set<EventStream> open = ConcurrentHashMap.newKeySet();
    private final Semaphore free;
    private final int max;
    private volatile boolean closed;

    public EventStreams(int max) {
        this.free = new Semaphore(max);
        this.max = max;
    }

    /** The work of a stream while it is open. */
    @FunctionalInterface
    interface Body {
        void run(EventStream stream) throws IOException;
    }

    /** Reserves a slot, which {@link #run} releases when it ends. Refused (KON-1504) if none is free. */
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

    public int count() {
        return max - free.availablePermits();
    }

    /** Ends every stream. */
    public void close() {
        closed = true;
        open.forEach(EventStream::close);
    }
}
