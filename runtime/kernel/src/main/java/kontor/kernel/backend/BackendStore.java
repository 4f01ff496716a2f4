package kontor.kernel.backend;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** A store over a {@link Backend}. A subclass only opens and closes its backend. */
public abstract class BackendStore implements Store {
    /** Returns the ports of this store's rows. */
    protected abstract Backend backend();

    // --- shards: writing

    @Override
    public CompletionStage<Long> own(int shard) {
        return backend().writes().own(shard);
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return backend().writes().owns(shard, epoch);
    }

    @Override
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return backend().writes().stillOwns(shard, epoch);
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        return switch (write) {
            case Stored stored -> backend().writes().write(stored.shard(), stored.epoch(), write);
            case ShardRecord record -> backend().writes().write(record.shard(), record.epoch(), write);
            default -> throw new IllegalArgumentException("not a write of this store: " + write.getClass());
        };
    }

    /** Completes when every write submitted so far is durable or refused. */
    public CompletionStage<Void> settled() {
        return backend().writes().settled();
    }

    @Override
    public @Nullable KontorException diskFull() {
        return backend().writes().diskFull();
    }

    // --- shards: recovery and pruning

    @Override
    public CompletionStage<ShardSnapshot> shard(int shard, Instant horizon) {
        return backend().shardRows().read(shard, horizon).thenApply(rows -> Recovery.of(shard, horizon, rows));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parked(String run) {
        return parked(run, Integer.MAX_VALUE);
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parked(String run, int lastStep) {
        return backend().shardRows().run(run, lastStep);
    }

    @Override
    public CompletionStage<List<Due>> due(int shard, Instant after, Instant until) {
        return backend().shardRows().timers(shard, after, until).thenApply(all -> Recovery.due(all, after, until));
    }

    @Override
    public CompletionStage<List<Waiting>> waiting(String type) {
        return backend().shardRows().waits(type);
    }

    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return backend().shardRows().waitForms(type);
    }

    @Override
    public CompletionStage<List<Waiting>> waitingAt(String type, Set<WaitAddress> addresses) {
        return backend().shardRows().waitsAt(type, addresses);
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return backend().shardRows().openRuns();
    }

    /** Returns the shards that have written a record, in order. */
    public CompletionStage<List<Integer>> shards() {
        return backend()
                .shardRows()
                .sequences(0, Integer.MAX_VALUE)
                .thenApply(all -> all.keySet().stream().sorted().toList());
    }

    /** Returns the number of a shard's last record, or 0 if it has none. */
    public CompletionStage<Long> sequence(int shard) {
        return backend().shardRows().sequences(shard, shard).thenApply(found -> found.getOrDefault(shard, 0L));
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return Pruning.run(backend().shardRows().oldMessages(before));
    }
}
