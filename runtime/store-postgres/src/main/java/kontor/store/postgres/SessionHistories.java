package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.backend.Histories;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Store.Claim;
import kontor.store.sql.Sql;

/** The entities as one transaction sees them. Each stage is complete when it is returned. */
record SessionHistories(Session session, Catalog nouns, PostgresSettings settings) implements Histories {
    private <T> CompletionStage<T> now(Database.Work<T> work) {
        try {
            return CompletableFuture.completedFuture(work.with(session));
        } catch (SQLException e) {
            return CompletableFuture.failedFuture(Failures.of(e, settings));
        }
    }

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return now(_ -> Optional.ofNullable(
                nouns.get(noun).entities(session, List.of(id)).get(id)));
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return now(_ -> Claims.owner(session, nouns, claim));
    }

    @Override
    public CompletionStage<Optional<Head>> head(String noun, String id) {
        var sql = Sql.of("SELECT _version FROM " + nouns.get(noun).relation() + " WHERE id = ", Sql.value(id));
        return now(_ -> session.indexed(sql, row -> new Head(row.getLong(1), 0)).stream()
                .findFirst());
    }

    @Override
    public CompletionStage<Void> replay(String noun, String id, long version, Consumer<EntityEvent> events) {
        return now(_ -> {
                    Events.replay(session, nouns.get(noun), id, version, events);
                    return true;
                })
                .thenRun(() -> {});
    }
}
