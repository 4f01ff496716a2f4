package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kontor.kernel.flow.TransactionRow;
import kontor.store.journal.JournalStore;

/** The committed transactions of a store without nodes whose changes may have reached only some of their entities. */
public final class UnappliedCommits {
    private UnappliedCommits() {}

    /** Returns the rows of all transactions that are under way, whether or not they are committed. Blocks. */
    public static List<TransactionRow> rows(JournalStore store) {
        return await(store.shards()).stream()
                .flatMap(shard -> await(store.shard(shard, Instant.EPOCH)).flow().stream())
                .filter(TransactionRow.class::isInstance)
                .map(TransactionRow.class::cast)
                .toList();
    }

    /** Returns a line for the operator if the store has any. Blocks. */
    public static Optional<String> remark(JournalStore store) {
        long count = rows(store).stream()
                .filter(TransactionRow.Decision.class::isInstance)
                .count();
        return count == 0
                ? Optional.empty()
                : Optional.of("Committed transactions that are not fully applied: " + count
                        + ". A node completes them before it is ready, even while paused. Start one before you read the"
                        + " store with SQL, report views, a backtest or a forecast.");
    }
}
