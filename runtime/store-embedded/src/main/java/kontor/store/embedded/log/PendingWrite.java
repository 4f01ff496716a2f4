package kontor.store.embedded.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import kontor.store.embedded.table.WriterTables;

/**
 * A write that waits for the writer. One without changes is a barrier: it completes when all earlier writes are durable.
 *
 * @param changes the changes, applied atomically
 * @param bytes the approximate size
 * @param logged whether the write goes through the log; otherwise it is committed directly to the tables
 * @param done completed once the write is durable
 */
record PendingWrite(List<TableChange> changes, long bytes, boolean logged, CompletableFuture<Void> done) {

    void apply(WriterTables tables) throws java.sql.SQLException {
        for (var change : changes) {
            change.apply(tables);
        }
    }
}
