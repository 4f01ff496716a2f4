package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Store.Claim;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Retries;
import org.jspecify.annotations.Nullable;

/**
 * The owners of the values of unique fields. All writes are conditional, so only one of several concurrent claims wins.
 */
public final class UniqueTable {
    private final Cql cql;
    private final Retries retries;

    public UniqueTable(Cql cql, Retries retries) {
        this.cql = cql;
        this.retries = retries;
    }

    public static List<String> ddl() {
        return List.of("""
                CREATE TABLE IF NOT EXISTS k_unique (noun text, field text, value text, id text, version bigint,
                  PRIMARY KEY ((noun, field, value)))
                  WITH compaction = {'class': 'LeveledCompactionStrategy'}""");
    }

    /** See {@link kontor.kernel.port.Store#claim}. A claim is idempotent, so it is retried if there is no response. */
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return retries.retry(() -> cql.conditional(
                                "INSERT INTO k_unique (noun, field, value, id, version) VALUES (?, ?, ?, ?, ?)"
                                        + " IF NOT EXISTS",
                                claim.noun(),
                                claim.field(),
                                claim.value(),
                                claim.id(),
                                claim.version())
                        .thenApply(answer -> answer.wasApplied() ? null : answer.one()))
                .thenCompose(there -> resolve(claim, there));
    }

    private CompletionStage<Optional<String>> resolve(Claim claim, @Nullable Row there) {
        if (there == null) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        var owner = Objects.requireNonNull(there.getString("id"), "a claim has an owner");
        if (!owner.equals(claim.id())) {
            return CompletableFuture.completedStage(Optional.of(owner));
        }
        if (there.getLong("version") >= claim.version()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return retries.retry(() -> cql.runIf(
                        "UPDATE k_unique SET version = ? WHERE noun = ? AND field = ? AND value = ?"
                                + " IF id = ? AND version < ?",
                        claim.version(),
                        claim.noun(),
                        claim.field(),
                        claim.value(),
                        claim.id(),
                        claim.version()))
                // The claim has changed its owner or has a newer version: start again.
                .thenCompose(
                        applied -> applied ? CompletableFuture.completedStage(Optional.<String>empty()) : claim(claim));
    }

    /** Returns the id of the entity that has claimed a value, or empty if none has. */
    public CompletionStage<Optional<String>> owner(String noun, String field, String value) {
        return cql.serial("SELECT id FROM k_unique WHERE noun = ? AND field = ? AND value = ?", noun, field, value)
                .thenApply(row -> row.map(found -> Objects.requireNonNull(found.getString(0), "a claim has an owner")));
    }

    /** See {@link kontor.kernel.backend.EntityRows#handOver}. */
    public CompletionStage<Void> handOver(Claim claim, String heir) {
        return retries.retry(() -> cql.runIf(
                        "UPDATE k_unique SET id = ?, version = 0 WHERE noun = ? AND field = ? AND value = ?"
                                + " IF id = ? AND version <= ?",
                        heir,
                        claim.noun(),
                        claim.field(),
                        claim.value(),
                        claim.id(),
                        claim.version()))
                .thenAccept(_ -> {});
    }

    /** See {@link kontor.kernel.port.Store#release}. */
    public CompletionStage<Void> release(Claim claim) {
        return retries.retry(() -> cql.runIf(
                        "DELETE FROM k_unique WHERE noun = ? AND field = ? AND value = ? IF id = ? AND version <= ?",
                        claim.noun(),
                        claim.field(),
                        claim.value(),
                        claim.id(),
                        claim.version()))
                .thenAccept(_ -> {});
    }
}
