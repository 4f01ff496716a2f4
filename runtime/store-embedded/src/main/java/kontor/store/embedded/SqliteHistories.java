package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.kernel.backend.EntityRows.Rebuilt;
import kontor.kernel.backend.Histories;
import kontor.kernel.backend.Rebuild;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Store.Claim;
import kontor.store.embedded.query.EntityQueries;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.ClaimTable;
import kontor.store.embedded.table.EntityTable;
import org.jspecify.annotations.Nullable;

/** The entities as one transaction sees them. Each stage is complete when it is returned. A head's mark is the number of its row. */
record SqliteHistories(SqlConnection db, NounCatalog nouns) implements Histories {
    /** Returns the result of some reads, or throws their failure. */
    <T> T run(Function<Histories, CompletionStage<T>> reads) throws SQLException {
        try {
            return await(reads.apply(this));
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private <T> CompletionStage<T> now(ReaderPool.Query<T> query) {
        try {
            return CompletableFuture.completedFuture(query.run(db));
        } catch (SQLException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return now(_ -> EntityQueries.entity(db, nouns.get(noun), id));
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return now(_ -> ClaimTable.owner(db, nouns.get(claim.noun()), claim.field(), claim.value()));
    }

    @Override
    public CompletionStage<Optional<Head>> head(String noun, String id) {
        return now(
                _ -> EntityTable.readHead(db, nouns.get(noun), id).map(head -> new Head(head.version(), head.row())));
    }

    // Follows the links from the row's last event, whatever their versions say.
    @Override
    public CompletionStage<Void> replay(String noun, String id, long version, Consumer<EntityEvent> events) {
        var newestFirst = new ArrayList<EntityEvent>();
        return now(_ -> EntityQueries.lastEvent(db, nouns.get(noun), id, event -> !newestFirst.add(event)))
                .thenRun(() -> newestFirst.reversed().forEach(events));
    }

    /** Writes the fields of a row, on the writer's thread. An entity that has changed in the meantime is folded again here. */
    void replace(SqliteNounTable table, Rebuilt row) throws SQLException {
        if (!table.columns().isEmpty() && !refill(table, row)) {
            var again = run(store -> Rebuild.fold(store, table.noun(), row.id(), damage -> {
                throw damage;
            }));
            refill(table, again.orElseThrow());
        }
    }

    private boolean refill(SqliteNounTable table, Rebuilt row) throws SQLException {
        var values = new ArrayList<@Nullable Object>();
        SqliteNounTable.values(table.columns(), row.entity().state(), values);
        values.add(row.mark());
        values.add(row.entity().version());
        return db.update(table.refill(), values.toArray()) > 0;
    }
}
