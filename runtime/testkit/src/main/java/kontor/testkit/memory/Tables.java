package kontor.testkit.memory;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowChanges;

/** All tables. */
final class Tables {
    final MessageLog messages = new MessageLog();
    final RunRows runs = new RunRows();
    final EntityRows entities = new EntityRows();
    final Schedules schedules = new Schedules();
    final UniqueRows unique = new UniqueRows();
    final Meanings meanings = new Meanings();
    final Map<String, Waiting> waits = new LinkedHashMap<>();
    private final Map<Integer, ShardRows> shards = new TreeMap<>();
    private final int count;

    Tables(int shards) {
        this.count = shards;
    }

    ShardRows shard(int shard) {
        return shards.computeIfAbsent(shard, _ -> new ShardRows());
    }

    void write(int shard, long epoch, Write write) {
        shard(shard).fence(shard, epoch);
        RowChanges.apply(write, new MemoryRows(this, shard, count));
    }
}
