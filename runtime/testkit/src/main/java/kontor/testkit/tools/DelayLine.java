package kontor.testkit.tools;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** One direction of a {@link Wire}. It delivers each piece after its delay, in order, while the writer goes on. */
final class DelayLine implements AutoCloseable {
    private final OutputStream out;
    private final ExecutorService later =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private Future<?> last = CompletableFuture.completedFuture(0);

    DelayLine(OutputStream out) {
        this.out = out;
    }

    void write(byte[] buffer, int count, Duration delay) throws IOException {
        if (last.state() == Future.State.FAILED) {
            throw new IOException(last.exceptionNow());
        }
        if (delay.isZero() && last.isDone()) {
            out.write(buffer, 0, count);
        } else {
            var piece = Arrays.copyOf(buffer, count);
            long due = System.nanoTime() + delay.toNanos();
            last = later.submit(() -> deliver(piece, due));
        }
    }

    private int deliver(byte[] piece, long due) throws IOException {
        for (long left; (left = due - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(left);
        }
        out.write(piece);
        return piece.length;
    }

    /** Waits until the pieces that are on their way have arrived. */
    @Override
    public void close() {
        later.close();
    }
}
