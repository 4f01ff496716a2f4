package kontor.store.embedded;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.message.Message;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitAddress;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.maintenance.MessagePruning;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.query.ShardQueries;
import kontor.store.embedded.query.WaitReads;
import kontor.store.embedded.table.TableLag;

/** Runs the queries of shards on the readers. */
record EmbeddedShardRows(ReaderPool readers, LogWriter writer) implements ShardRows {
    @Override
    public CompletionStage<StoredShard> read(int shard, Instant horizon) {
        return readers.readInTransaction(db -> ShardQueries.shard(db, shard, horizon));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> run(String id, int lastStep) {
        return readers.readBriefly(id, db -> ShardQueries.run(db, id, lastStep));
    }

    @Override
    public CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return readers.read(db -> ShardQueries.timers(db, shard, after, until, Due::outline));
    }

    @Override
    public CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return readers.readBriefly(id, db -> ShardQueries.delayed(db, shard, id));
    }

    @Override
    public CompletionStage<List<Due>> timers(int shard, Instant after, Instant until) {
        return readers.read(db -> ShardQueries.timers(db, shard, after, until, message -> message));
    }

    @Override
    public CompletionStage<List<Waiting>> waits(String type) {
        return readers.readById(TableLag.WAITS, db -> WaitReads.ofType(db, type));
    }

    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return readers.readBriefly(TableLag.WAITS, db -> WaitReads.forms(db, type));
    }

    @Override
    public CompletionStage<List<Waiting>> waitsAt(String type, Set<WaitAddress> addresses) {
        return readers.readBriefly(TableLag.WAITS, db -> WaitReads.at(db, type, addresses));
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return readers.read(ShardQueries::openRuns);
    }

    @Override
    public CompletionStage<Map<Integer, Long>> sequences(int first, int last) {
        return readers.read(db -> ShardQueries.sequences(db, first, last));
    }

    @Override
    public OldMessages<?> oldMessages(Instant before) {
        return new MessagePruning(readers, writer, () -> before);
    }

    @Override
    public CompletionStage<OldMessages<?>> oldMessages(PrunePlan plan) {
        return CompletableFuture.completedStage(new MessagePruning(readers, writer, plan));
    }
}
