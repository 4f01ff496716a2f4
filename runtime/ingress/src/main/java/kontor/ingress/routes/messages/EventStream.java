package kontor.ingress.routes.messages;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.MessageBodies.MessageView;
import kontor.ingress.http.Reconnection;

/** One open event stream, written by the request's own thread. */
public final class EventStream {
    /** The number of messages in one read. */
    static final int PAGE = 500;

    /** The store is polled at this interval even if the stream is not woken. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

    /** A stream with {@code newest} batches the messages that arrive within this time. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final int CHUNK_BYTES = 16 * 1024;

    private final OutputStream out;
    private final Thread thread = Thread.currentThread();
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean closed;
    private long lastWrite = System.nanoTime();

    EventStream(OutputStream out) {
        this.out = out;
    }

    public boolean open() {
        return !closed && !thread.isInterrupted();
    }

    /** Signals that there may be new messages. Any thread may call it; it never blocks. */
    public void wake() {
        if (!woken.getAndSet(true)) {
            LockSupport.unpark(thread);
        }
    }

    void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    /** Sends a keep-alive comment if one is due, then waits until the stream is woken or the poll interval ends. */
    public void await() throws IOException {
        await(KEEP_ALIVE);
    }

    /** Like {@link #await()}, with a comment after another time of silence. */
    public void await(Duration keepAlive) throws IOException {
        if (System.nanoTime() - lastWrite > keepAlive.toNanos()) {
            comment("keep-alive");
        }
        if (!woken.get() && open()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        woken.set(false);
    }

    /** Pauses, so that more messages can arrive before the next read. */
    void pause() {
        long end = System.nanoTime() + PAUSE.toNanos();
        for (long left = PAUSE.toNanos(); left > 0 && open(); left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Tells the client how long to wait before it reconnects. */
    public void announceDelay() throws IOException {
        write(Reconnection.delay());
    }

    public void comment(String text) throws IOException {
        write(": " + text + "\n\n");
        out.flush();
    }

    /** Sends an event. Neither an id nor JSON text contains line breaks. */
    void send(String id, MessageView data) throws IOException {
        write("id: " + id + "\ndata: " + Bodies.text(data) + "\n\n");
    }

    /** Sends JSON at once, as an event with a name, or as an ordinary message if the name is empty. */
    public void sendNow(String event, byte[] json) throws IOException {
        write(event.isEmpty() ? "data: " : "event: " + event + "\ndata: ");
        // In pieces, because each write has a deadline of its own.
        for (int from = 0; from < json.length; from += CHUNK_BYTES) {
            out.write(json, from, Math.min(CHUNK_BYTES, json.length - from));
        }
        write("\n\n");
        out.flush();
    }

    /** Tells the client that messages were skipped. */
    void gap() throws IOException {
        write("event: gap\ndata: {}\n\n");
    }

    private void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        lastWrite = System.nanoTime();
    }

    void flush() throws IOException {
        out.flush();
    }
}
