package kontor.ingress.routes.messages;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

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
    public interface Body {
        void run(EventStream stream) throws IOException;
    }

    /** Refused (KON-1504) if no slot is free. It takes none, because the connection may fail before {@link #run}. */
    void requireRoom() {
        if (!hasRoom()) {
            throw new KontorException(
                    Code.TOO_MANY_WAITING, max + " event streams are open already (http.limits.streams); close one");
        }
    }

    /** Runs a stream in a slot. If another one has just taken the last slot, it ends at once, and its client reconnects. */
    public void run(OutputStream out, Body body) throws IOException {
        if (!free.tryAcquire()) {
            new EventStream(out).announceDelay();
            return;
        }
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

    /** Takes a slot for something other than a stream, and returns whether one was free. */
    public boolean takeSlot() {
        return free.tryAcquire();
    }

    public void freeSlot() {
        free.release();
    }

    public boolean hasRoom() {
        return free.availablePermits() > 0;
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
