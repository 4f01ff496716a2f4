package kontor.store.cassandra.entity;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.store.cassandra.cql.Cql;

/**
 * A lock that lets one node at a time change the nouns' tables: two nodes that create the same table at once may create
 * it twice. If the holder dies, the lock expires after two minutes.
 */
public final class SchemaLock {
    private static final Executor RETRY = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);
    private static final Executor RENEWAL = CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS);
    // No noun has such a name.
    private static final String WHERE = " WHERE noun = '-' AND field = 'lock'";

    private final Cql cql;
    private final String token = UUID.randomUUID().toString();

    public SchemaLock(Cql cql) {
        this.cql = cql;
    }

    /** Waits for the lock, and holds it while the action runs, however long that takes. */
    public <T> CompletionStage<T> withLock(Supplier<CompletionStage<T>> action) {
        return cql.runIf(
                        "INSERT INTO k_column(noun, field, name) VALUES('-', 'lock', ?) IF NOT EXISTS USING TTL 120",
                        token)
                .thenCompose(ours -> ours
                        ? runHolding(action).handle(Outcome::new).thenCompose(this::release)
                        : CompletableFuture.supplyAsync(() -> 0, RETRY).thenCompose(_ -> withLock(action)));
    }

    private <T> CompletionStage<T> runHolding(Supplier<CompletionStage<T>> action) {
        // As a stage, so that an exception of the action releases the lock too.
        var done = CompletableFuture.completedStage(action).thenCompose(Supplier::get);
        renewUntil(done.toCompletableFuture());
        return done;
    }

    // Renews the lock, so that it does not expire during long work.
    private void renewUntil(CompletableFuture<?> done) {
        RENEWAL.execute(() -> {
            if (!done.isDone()) {
                cql.runIf("UPDATE k_column USING TTL 120 SET name = ?" + WHERE + " IF name = ?", token, token)
                        .whenComplete((_, _) -> renewUntil(done));
            }
        });
    }

    private record Outcome<T>(T value, Throwable failure) {}

    private <T> CompletionStage<T> release(Outcome<T> outcome) {
        return cql.runIf("DELETE FROM k_column" + WHERE + " IF name = ?", token)
                .thenCompose(_ -> outcome.failure() == null
                        ? CompletableFuture.completedStage(outcome.value())
                        : CompletableFuture.failedStage(outcome.failure()));
    }
}
