package kontor.kernel.guard;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One call of a business's code, which a worker executes while the caller waits. */
final class GuardedCall<T> implements Runnable {
    private final Supplier<T> code;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Thread worker;
    private @Nullable T value;
    private @Nullable Failed failure;

    /** An exception of the code, and its description. */
    record Failed(String description, @Nullable String stackTrace, Throwable thrown) {}

    GuardedCall(Supplier<T> code) {
        this.code = code;
    }

    @Override
    public void run() {
        worker = Thread.currentThread();
        try {
            value = code.get();
        } catch (Throwable e) {
            // Described here, because an exception's message is the author's code, too.
            failure = new Failed(Thrown.describe(e), StackTraces.of(e, UnaryOperator.identity()), e);
        } finally {
            leave();
        }
    }

    private synchronized void leave() {
        worker = null;
        Brake.release();
        ended.countDown();
    }

    /** Executes the code on a worker. Returns null when it has ended, or the reason why it was given up. */
    @Nullable
    String await(Workers workers, Duration limit) {
        workers.execute(this);
        var patience = new Patience(limit);
        while (!workers.endsWithin(ended, Patience.LOOK)) {
            var thread = worker;
            var sign = thread == null ? null : workers.look(thread);
            var reason = sign == null ? null : patience.after(sign);
            var place = reason == null ? null : giveUp(workers);
            if (place != null) {
                return reason + place;
            }
        }
        return null;
    }

    /** Returns where the code is; null if it has just ended, and its worker may have another task. */
    private synchronized @Nullable String giveUp(Workers workers) {
        var thread = worker;
        if (thread == null) {
            return null;
        }
        var stack = workers.stack(thread);
        if (Brake.mayStop(stack)) {
            Brake.apply(thread);
            workers.interrupt(thread);
        }
        return Thrown.place(stack);
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Returns null unless the call has ended with an exception. */
    @Nullable
    Failed failure() {
        return failure;
    }

    /** Returns the value of a call that has ended without one. */
    T value() {
        return Objects.requireNonNull(value);
    }
}
