package kontor.store.personal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;

/** Runs the writes of one shard one at a time, because encrypting a write needs the rows that the previous write has stored. */
final class ShardWriteQueue {
    /** A late answer can load a run that never changes state again. Any run can be read from the store, so all are dropped at this limit. */
    private static final int MAX_RUNS = 10_000;

    private final Store store;
    private final Map<String, RunSealer> runs = new HashMap<>();
    private CompletableFuture<Void> last = CompletableFuture.allOf();

    ShardWriteQueue(Store store) {
        this.store = store;
    }

    synchronized CompletionStage<Void> write(Write write, Function<Map<String, RunSealer>, Write> seal) {
        var done = last.thenRunAsync(
                () -> {
                    Futures.await(store.write(seal.apply(runs)));
                    stored(write);
                },
                Blocking.THREADS);
        var _ = occupyUntil(done);
        return done;
    }

    /** Runs a write as the next one of each of its shards. {@code seal} is given the runs of each shard. */
    static CompletionStage<Void> writeJointly(
            Store store,
            JointWrite write,
            IntFunction<ShardWriteQueue> queues,
            Function<IntFunction<Map<String, RunSealer>>, Write> seal) {
        var free = new CompletableFuture<Void>();
        var done = free.thenRunAsync(
                () -> {
                    Futures.await(store.write(seal.apply(shard -> queues.apply(shard).runs)));
                    write.segments()
                            .forEach(segment -> queues.apply(segment.shard()).stored(segment));
                },
                Blocking.THREADS);
        var earlier = write.segments().stream()
                .mapToInt(ShardRecord::shard)
                .distinct()
                .mapToObj(shard -> queues.apply(shard).occupyUntil(done));
        var _ = CompletableFuture.allOf(earlier.toArray(CompletableFuture[]::new))
                .thenRun(() -> free.complete(null));
        return done;
    }

    /** Returns the end of the writes before this one. */
    private synchronized CompletableFuture<Void> occupyUntil(CompletableFuture<Void> done) {
        var before = last;
        // After a refused write, the sealers of its runs have seen data that the store does not have.
        last = done.handle((_, failure) -> failure != null).thenAccept(failed -> {
            if (failed) {
                runs.clear();
            }
        });
        return before;
    }

    private void stored(Write write) {
        if (runs.size() > MAX_RUNS) {
            runs.clear();
        }
        if (write instanceof ShardRecord record) {
            for (var event : record.events()) {
                if (event instanceof ShardEvent.Moved(var run) && run.state() != RunState.RUNNING) {
                    runs.remove(run.id());
                }
            }
        }
    }

    /** Completes when the writes so far have ended and their runs are dropped, because another node may have owned the shard. */
    synchronized CompletionStage<Void> reset() {
        last = last.thenRun(runs::clear);
        return last;
    }

    synchronized CompletableFuture<Void> settled() {
        return last;
    }
}
