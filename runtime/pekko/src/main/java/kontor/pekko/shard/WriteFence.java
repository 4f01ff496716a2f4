package kontor.pekko.shard;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Ends the writes of all shards that have started behind it, and of their runs. It takes the place of a new epoch on a store that has
 * only one. Thread-safe.
 */
public final class WriteFence {
    /** The writes that are under way, and one more until the fence is closed. */
    private final AtomicInteger pending = new AtomicInteger(1);

    private final AtomicBoolean closed = new AtomicBoolean();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final Map<Integer, Runnable> shards = new ConcurrentHashMap<>();

    /** Begins a write, unless the fence is closed. */
    public CompletionStage<Void> pass(Supplier<CompletionStage<Void>> write) {
        pending.incrementAndGet();
        try {
            CompletionStage<Void> written = closed.get()
                    ? CompletableFuture.failedStage(
                            new KontorException(Code.FENCED, "the shard restarts for a migration"))
                    : write.get();
            var _ = written.whenComplete((_, _) -> leave());
            return written;
        } catch (RuntimeException | Error e) {
            leave();
            throw e;
        }
    }

    private void leave() {
        if (pending.decrementAndGet() == 0) {
            drained.complete(null);
        }
    }

    /** Stops a shard when the fence closes, or at once if it is closed. */
    void watch(int shard, Runnable stop) {
        shards.put(shard, stop);
        if (closed.get()) {
            stop.run();
        }
    }

    void unwatch(int shard) {
        shards.remove(shard);
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Completes when every write that has passed is durable or refused. */
    public CompletionStage<Void> close() {
        if (closed.compareAndSet(false, true)) {
            shards.values().forEach(Runnable::run);
            leave();
        }
        return drained;
    }
}
