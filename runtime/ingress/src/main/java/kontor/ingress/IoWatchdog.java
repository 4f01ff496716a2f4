package kontor.ingress;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends the connection of a client that neither sends what it announced nor reads what it asked for: the server has no
 * timeouts of its own for either. Interrupting a thread that is blocked on a socket closes the socket.
 */
final class IoWatchdog implements AutoCloseable {
    private final Set<Deadline> deadlines = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kontor-io-watch").factory());
    private final Duration timeout;

    IoWatchdog(Duration timeout) {
        this.timeout = timeout;
        var pause = Math.max(timeout.toMillis() / 4, 1);
        var _ = timer.scheduleWithFixedDelay(this::interruptOverdue, pause, pause, TimeUnit.MILLISECONDS);
    }

    private void interruptOverdue() {
        long now = System.nanoTime();
        for (var deadline : deadlines) {
            if (now - deadline.due > 0) {
                deadline.interrupt();
            }
        }
    }

    /** Something that may block on the socket, from now until it is closed, on this thread. */
    Deadline deadline() {
        return deadline(timeout);
    }

    /** The same with a time of its own. */
    Deadline deadline(Duration timeout) {
        var deadline = new Deadline(System.nanoTime() + timeout.toNanos());
        deadlines.add(deadline);
        return deadline;
    }

    /** A step under watch. */
    final class Deadline implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final long due;
        private final AtomicBoolean over = new AtomicBoolean();

        private Deadline(long due) {
            this.due = due;
        }

        private void interrupt() {
            if (over.compareAndSet(false, true)) {
                thread.interrupt();
            }
        }

        @Override
        public void close() {
            over.set(true);
            deadlines.remove(this);
        }
    }

    /** The same stream, each of whose writes is a step. */
    OutputStream watched(OutputStream out) {
        return new WatchedStream(out);
    }

    private final class WatchedStream extends OutputStream {
        private final OutputStream out;

        WatchedStream(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int b) throws IOException {
            try (var _ = deadline()) {
                out.write(b);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try (var _ = deadline()) {
                out.write(bytes, offset, length);
            }
        }

        @Override
        public void flush() throws IOException {
            try (var _ = deadline()) {
                out.flush();
            }
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
