package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Parallel;
import kontor.store.cassandra.entity.EntityPlans;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.cassandra.entity.UniqueTable;
import kontor.store.cassandra.log.CqlChange.Cell;
import kontor.store.cassandra.query.EntityReads;
import kontor.store.cassandra.query.NounQuery;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds rows from their events while owners continue to write. A row is written with the timestamp that follows the
 * one of its last change. No change of the row has that timestamp, because the shard's next change is the event's; so
 * any later write of an owner wins.
 */
final class Rebuild {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
    private static final int PAGE = 500;
    private static final int CONCURRENCY = 8;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private final Cql cql;
    private final NounTables nouns;
    private final EntityReads reads;
    private final UniqueTable unique;

    Rebuild(Cql cql, NounTables nouns, UniqueTable unique) {
        this.unique = unique;
        this.cql = cql;
        this.nouns = nouns;
        this.reads = new EntityReads(cql, nouns);
    }

    /** See {@link kontor.kernel.port.Store#rebuild}. */
    CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            return rebuildFrom(table, null, new AtomicLong(), progress)
                    .thenCompose(count -> nouns.markRebuilt(cql, table).thenApply(_ -> count));
        });
    }

    private CompletionStage<Long> rebuildFrom(
            NounTable table, @Nullable String after, AtomicLong count, LongConsumer progress) {
        return new NounQuery(cql, table, Filter.EVERY, table.some(List.of()), Long.MAX_VALUE)
                .allIds(after, PAGE)
                .thenCompose(ids -> Parallel.each(
                                ids,
                                CONCURRENCY,
                                id -> rebuildRow(table, id).thenAccept(_ -> {
                                    synchronized (count) {
                                        progress.accept(count.incrementAndGet());
                                    }
                                }))
                        .thenCompose(_ -> ids.size() < PAGE
                                ? CompletableFuture.completedStage(count.get())
                                : rebuildFrom(table, ids.getLast(), count, progress)));
    }

    /** See {@link kontor.store.journal.JournalStore#refill}. */
    CompletionStage<Void> refill(Instant after) {
        return cql.all("SELECT noun, field, writetime(kind) FROM k_column")
                .thenCompose(columns -> Parallel.each(
                        nouns.inOrder(),
                        1,
                        table -> columns.stream()
                                .filter(column -> mayBeUnfilled(table, column))
                                .map(column -> Instant.EPOCH.plus(column.getLong(2), ChronoUnit.MICROS))
                                .filter(addedAt -> addedAt.isAfter(after))
                                .min(Comparator.naturalOrder())
                                .map(addedAt -> refill(
                                        table,
                                        new Filter.Compare(
                                                "updatedAt", Operator.GTE, Json.of(addedAt.minus(MAX_CLOCK_SKEW))),
                                        null))
                                .orElse(CompletableFuture.completedStage(null))));
    }

    private static boolean mayBeUnfilled(NounTable table, Row column) {
        return table.storedName().equals(column.getString(0))
                && table.fields().stream()
                        .anyMatch(field -> (field.isDerived()
                                        || Objects.requireNonNull(table.noun().field(field.name()))
                                                .required())
                                && field.storedName().equals(column.getString(1)));
    }

    private CompletionStage<Void> refill(NounTable table, Filter written, @Nullable String after) {
        return new NounQuery(cql, table, written, table.some(List.of()), Long.MAX_VALUE)
                .ids(after, PAGE)
                .thenCompose(ids -> Parallel.each(ids, CONCURRENCY, id -> rebuildRow(table, id))
                        .thenCompose(_ -> ids.size() < PAGE
                                ? CompletableFuture.completedStage(null)
                                : refill(table, written, ids.getLast())));
    }

    private CompletionStage<Void> rebuildRow(NounTable table, String id) {
        var version = Cql.quoted(NounTable.VERSION);
        return cql.first(
                        "SELECT " + version + ", writetime(" + version + ") FROM " + Cql.quoted(table.relation())
                                + " WHERE \"" + NounTable.SLOT + "\" = ? AND id = ?",
                        NounTable.slot(id),
                        id)
                .thenCompose(row -> row.isEmpty() || row.get().isNull(0)
                        ? CompletableFuture.completedStage(null)
                        : fold(
                                        table,
                                        id,
                                        new Incarnation(EntityState.NONE, 0),
                                        row.get().getLong(0))
                                .thenCompose(incarnation -> write(
                                                table,
                                                id,
                                                incarnation,
                                                row.get().getLong(1) + 1)
                                        .thenCompose(_ -> claim(table, id, incarnation.entity()))));
    }

    // At worst, a value that the entity releases in the meantime stays claimed: the next claimant asks the entity.
    private CompletionStage<Void> claim(NounTable table, String id, EntityState entity) {
        var noun = table.noun();
        return Parallel.each(
                UniqueValues.held(noun, entity),
                1,
                value -> unique.claim(
                                table.stored(new Claim(noun.name(), value.field(), value.text(), id, entity.version())))
                        .thenAccept(other -> other.ifPresent(owner -> LOG.warn(
                                "{} '{}': its {} is claimed by '{}', and only one may have it; change one of the two",
                                noun.name(),
                                id,
                                value.field(),
                                owner))));
    }

    /** An entity, and the version at which it was last created. */
    private record Incarnation(EntityState entity, long born) {}

    private CompletionStage<Incarnation> fold(NounTable table, String id, Incarnation from, long until) {
        long version = from.entity().version();
        if (version >= until) {
            return CompletableFuture.completedStage(from);
        }
        int limit = (int) Math.min(PAGE, until - version);
        return reads.history(table.noun().name(), id, version, limit).thenCompose(events -> {
            if (events.isEmpty()) {
                return CompletableFuture.failedStage(new KontorException(
                        Code.STORE_FAILED,
                        table.noun().name() + " '" + id + "' is at version " + until + ", but its history ends at "
                                + version + "; its row was left as it is. Restore the store from a backup"));
            }
            long born = events.stream()
                    .filter(event -> event.kind() == kontor.kernel.entity.EntityEvent.Kind.CREATED)
                    .mapToLong(event -> event.version())
                    .max()
                    .orElse(from.born());
            return fold(table, id, new Incarnation(Entities.fold(table.noun(), from.entity(), events), born), until);
        });
    }

    private CompletionStage<Void> write(NounTable table, String id, Incarnation incarnation, long timestamp) {
        var cells = new ArrayList<Cell>();
        var entity = incarnation.entity();
        cells.addAll(EntityPlans.metadataCells(entity, incarnation.born()));
        cells.addAll(NounTable.cells(table.fields(), entity.deleted() ? null : entity.state()));
        var sql = new StringBuilder("UPDATE " + Cql.quoted(table.relation()) + " USING TIMESTAMP ? SET ");
        var values = new ArrayList<@Nullable Object>();
        values.add(timestamp);
        for (var cell : cells) {
            sql.append(values.size() == 1 ? "" : ", ")
                    .append(Cql.quoted(cell.column()))
                    .append(" = ?");
            values.add(cell.value());
        }
        values.add(NounTable.slot(id));
        values.add(id);
        sql.append(" WHERE \"" + NounTable.SLOT + "\" = ? AND id = ?");
        return cql.run(sql.toString(), values.toArray());
    }
}
