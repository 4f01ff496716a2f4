package kontor.store.cassandra;

import java.util.concurrent.CompletionStage;
import kontor.kernel.Limits;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.cassandra.log.CassandraLog;
import kontor.store.cassandra.log.CassandraMetrics;
import kontor.store.cassandra.log.ShardLogs;

/** Admits writes to the logs of their shards, and tracks them until they end. */
record CassandraWrites(
        ShardLogs logs,
        NounTables nouns,
        CassandraMetrics metrics,
        PendingWrites pending,
        PendingEntityWrites ofEntities)
        implements ShardWrites {
    /** The largest write of an entity, in a record that also holds a delivery to every other shard. */
    private static final int MAX_WRITE = Limits.WRITE + Limits.RECORD / 2;

    @Override
    public CompletionStage<Long> own(int shard) {
        return logs.own(shard);
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return logs.owns(shard, epoch);
    }

    @Override
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return logs.stillOwns(shard, epoch);
    }

    @Override
    public CompletionStage<Void> write(int shard, long epoch, Write write) {
        return Parallel.catching(() -> {
            var written = writeToLog(shard, epoch, write);
            return write instanceof Stored stored ? ofEntities.add(stored.noun(), stored.id(), written) : written;
        });
    }

    private CompletionStage<Void> writeToLog(int shard, long epoch, Write write) {
        // An unknown noun is refused here, before it can fail the other writes of an entry.
        Write.entitiesOf(write).forEach(stored -> nouns.get(stored.noun()));
        long bytes = WriteSizes.of(write);
        if (bytes > MAX_WRITE) {
            throw CassandraLog.tooLarge(bytes);
        }
        metrics.admit(bytes);
        return pending.add(logs.write(shard, epoch, write, bytes)
                .whenComplete((_, failure) -> metrics.release(bytes, failure == null)));
    }

    @Override
    public CompletionStage<Void> settled() {
        return pending.settled();
    }
}
