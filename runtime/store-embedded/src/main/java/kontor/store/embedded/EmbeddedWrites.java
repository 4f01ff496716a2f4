package kontor.store.embedded;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.log.TableChange;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.table.EncodedWrite;
import kontor.store.embedded.table.RecentRuns;
import kontor.store.embedded.table.SqliteRowAccess;
import org.jspecify.annotations.Nullable;

/** Hands the writes of all shards to the one writer. The folder's lock is the fence: one process has every shard, in one epoch. */
record EmbeddedWrites(LogWriter writer, NounCatalog nouns, RecentRuns runs) implements ShardWrites.Joint {
    private static final long EPOCH = 1;

    EmbeddedWrites(LogWriter writer, NounCatalog nouns) {
        this(writer, nouns, new RecentRuns());
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return CompletableFuture.completedStage(EPOCH);
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return epoch == EPOCH;
    }

    @Override
    public CompletionStage<Void> write(int shard, long epoch, Write write) {
        return writer.submit(List.of(change(shard, write)), WriteSizes.of(write));
    }

    @Override
    public CompletionStage<Void> write(List<ShardRecord> records) {
        return writer.submit(
                records.stream().map(record -> change(record.shard(), record)).toList(),
                records.stream().mapToLong(WriteSizes::of).sum());
    }

    private TableChange change(int shard, Write write) {
        var encoded = new EncodedWrite(write, runs);
        return tables -> SqliteRowAccess.apply(encoded, tables, nouns, shard);
    }

    @Override
    public CompletionStage<Void> settled() {
        return writer.submit(List.of(), 0);
    }

    @Override
    public @Nullable KontorException diskFull() {
        return writer.refusal();
    }
}
