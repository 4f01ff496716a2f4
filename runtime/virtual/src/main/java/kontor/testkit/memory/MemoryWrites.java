package kontor.testkit.memory;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowChanges;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Applies writes at once, and fences them as a cluster's store does. */
final class MemoryWrites implements ShardWrites {
    private final MemoryTables tables;

    /** The epoch that was claimed last. A shard that was never claimed refuses nothing. */
    private final Map<Integer, Long> epochs = new ConcurrentHashMap<>();

    MemoryWrites(MemoryTables tables) {
        this.tables = tables;
    }

    private long epoch(int shard) {
        return epochs.getOrDefault(shard, 0L);
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return tables.now(() -> {
            long next =
                    Math.max(epoch(shard), new MemoryRows(tables, shard).head().epoch()) + 1;
            epochs.put(shard, next);
            return next;
        });
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return epoch(shard) == epoch;
    }

    @Override
    public CompletionStage<Void> write(int shard, long epoch, Write write) {
        return tables.done(() -> {
            if (epoch < epoch(shard)) {
                throw new KontorException(
                        Code.FENCED,
                        "shard " + shard + " is owned in epoch " + epoch(shard)
                                + " by another node; a write came from epoch " + epoch);
            }
            RowChanges.apply(write, new MemoryRows(tables, shard));
        });
    }

    @Override
    public CompletionStage<Void> settled() {
        return tables.done(() -> {});
    }
}
