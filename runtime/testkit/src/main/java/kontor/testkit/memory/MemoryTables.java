package kontor.testkit.memory;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowChanges;

/** All tables. */
final class MemoryTables {
    final MessageLog messages = new MessageLog();
    final RunRows runs = new RunRows();
    final EntityRows entities = new EntityRows();
    final Schedules schedules = new Schedules();
    final UniqueRows unique = new UniqueRows();
    final EmbeddingRows embeddings = new EmbeddingRows();
    final Map<String, Waiting> waits = new LinkedHashMap<>();
    private final Map<Integer, MemoryShard> shards = new TreeMap<>();
    private final int count;

    MemoryTables(int shards) {
        this.count = shards;
    }

    MemoryShard shard(int shard) {
        return shards.computeIfAbsent(shard, _ -> new MemoryShard());
    }

    void write(int shard, long epoch, Write write) {
        shard(shard).fence(shard, epoch);
        RowChanges.apply(write, new MemoryRows(this, shard, count));
    }
}
