package kontor.store.embedded.log;

import kontor.store.embedded.table.WriterTables;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A write that waits for the writer. Without changes it is a mark: it completes when everything before it is durable.
 *
 * @param changes what it changes, all or nothing
 * @param bytes how much it is, roughly
 * @param logged whether the log takes it; else it is committed to the tables at once
 * @param done completed once it is durable
 */
record PendingWrite(List<TableChange> changes, long bytes, boolean logged, CompletableFuture<Void> done) {

    void apply(WriterTables tables) throws java.sql.SQLException {
        for (var change : changes) {
            change.apply(tables);
        }
    }
}
