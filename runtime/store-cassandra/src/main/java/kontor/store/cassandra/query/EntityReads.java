package kontor.store.cassandra.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.EventTable;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;

/** Reads entities: their current state, history and rows. See {@link kontor.kernel.port.Store}. */
public final class EntityReads {
    /** The maximum number of rows that one query reads, which takes a few seconds. */
    static final long MAX_ROWS_READ = 500_000;

    private static final int EVENTS_PAGE = 64;
    private static final int MAX_EVENTS_OF_RUN = 1_000;

    private final Cql cql;
    private final NounTables nouns;
    private final long maxRows;

    public EntityReads(Cql cql, NounTables nouns) {
        this(cql, nouns, MAX_ROWS_READ);
    }

    EntityReads(Cql cql, NounTables nouns, long maxRows) {
        this.cql = cql;
        this.nouns = nouns;
        this.maxRows = maxRows;
    }

    // --- one entity

    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        var table = nouns.get(noun);
        var all = table.all();
        return NounQuery.readRow(cql, all, id).thenApply(row -> row.map(found -> table.entity(all, found)));
    }

    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        return storedHistory(nouns.get(noun).storedName(), id, after, limit);
    }

    /** Like {@link #history}, by the noun's stored name. */
    public CompletionStage<List<EntityEvent>> storedHistory(String stored, String id, long after, int limit) {
        var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
        long first = Math.max(0, after);
        return events(stored, id, first, first + Math.max(0, limit), page)
                .thenCompose(_ -> page.items().isEmpty() && limit > 0
                        ? afterPurge(stored, id, first, limit)
                        : CompletableFuture.completedStage(page.items()));
    }

    private CompletionStage<List<EntityEvent>> afterPurge(String noun, String id, long after, int limit) {
        return cql.first(EventTable.SELECT + " AND version > ?", noun, id, EventTable.PURGE_PART, after + 1)
                .thenCompose(purge -> purge.isEmpty()
                        ? CompletableFuture.completedStage(List.of())
                        : storedHistory(noun, id, purge.get().getLong(0) - 1, limit));
    }

    // Versions have no gap: a part that is not full is the last one.
    private CompletionStage<Void> events(String noun, String id, long after, long last, PageItems<EntityEvent> page) {
        int part = EventTable.part(after + 1);
        long end = (part + 1L) * EventTable.PART;
        long until = Math.min(end, Math.min(last, after + page.room()));
        if (until <= after || page.isFull()) {
            return CompletableFuture.completedStage(null);
        }
        return cql.all(EventTable.SELECT + " AND version > ? AND version <= ?", noun, id, part, after, until)
                .thenCompose(rows -> {
                    boolean all = rows.stream().allMatch(row -> page.add(EventTable.event(row)));
                    return !all || rows.size() < until - after
                            ? CompletableFuture.completedStage(null)
                            : events(noun, id, until, last, page);
                });
    }

    /** Looks for a step among the newest events first, because a query of the index asks every node. */
    public CompletionStage<Optional<EntityEvent>> eventOfStep(String noun, String id, StepKey key, Instant since) {
        var table = nouns.get(noun);
        var stored = table.storedName();
        var test = EntityRows.endsSearch(key, since);
        return NounQuery.readRow(cql, table.some(List.of()), id).thenCompose(row -> {
            long last = row.map(found -> found.getLong(1)).orElse(0L);
            long older = last - EVENTS_PAGE;
            return lastEvent(stored, id, test.or(event -> older > 0 && event.version() == older + 1), last)
                    .thenCompose(found -> found.isEmpty() || test.test(found.get())
                            ? CompletableFuture.completedStage(found)
                            : versionOf(stored, id, key, older).thenCompose(from -> lastEvent(stored, id, test, from)));
        });
    }

    /** Returns the version that a step wrote, or 0. It is {@code unknown} if the index is missing or incomplete, or the run has too many events. */
    private CompletionStage<Long> versionOf(String noun, String id, StepKey key, long unknown) {
        return cql.composed(
                        "SELECT noun, id, step, version FROM k_event WHERE run = ? LIMIT ?",
                        MAX_EVENTS_OF_RUN,
                        List.of(key.run(), MAX_EVENTS_OF_RUN))
                .thenCompose(page -> Cql.collect(page, new ArrayList<>()))
                .thenApply(rows -> rows.stream()
                        .filter(row -> noun.equals(row.getString(0))
                                && id.equals(row.getString(1))
                                && row.getInt(2) == key.step())
                        .map(row -> row.getLong(3))
                        .findFirst()
                        .orElse(rows.size() < MAX_EVENTS_OF_RUN ? 0 : unknown))
                .exceptionally(_ -> unknown);
    }

    // Reads newest first, in small pages, because the event is usually a recent one.
    private CompletionStage<Optional<EntityEvent>> lastEvent(
            String noun, String id, Predicate<EntityEvent> test, long last) {
        if (last < 1) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        var sql = EventTable.SELECT + " AND version <= ? ORDER BY version DESC LIMIT ?";
        return cql.all(sql, noun, id, EventTable.part(last), last, EVENTS_PAGE).thenCompose(rows -> {
            var found = rows.stream().map(EventTable::event).filter(test).findFirst();
            return found.isPresent()
                    ? CompletableFuture.completedStage(found)
                    : lastEvent(noun, id, test, last - Math.max(1, rows.size()));
        });
    }

    // --- rows

    public CompletionStage<Long> count(String noun, Filter where) {
        var table = nouns.get(noun);
        var query = new NounQuery(cql, table, where, table.some(IndexFilter.fields(where)), maxRows);
        return query.count().thenApply(count -> {
            query.report(nouns.wasteful(), List.of(), count);
            return count;
        });
    }

    public CompletionStage<Void> scan(String noun, Filter where, List<String> paths, Consumer<List<JsonNode>> values) {
        var table = nouns.get(noun);
        var read = new ArrayList<>(paths);
        read.addAll(IndexFilter.fields(where));
        var some = table.some(read);
        var query = new NounQuery(cql, table, where, some, maxRows);
        var found = new AtomicLong();
        return query.each(row -> {
                    found.incrementAndGet();
                    var entity = table.entity(some, row);
                    values.accept(paths.stream()
                            .map(path -> Matching.value(entity, NounTable.id(row), path))
                            .toList());
                })
                .thenRun(() -> query.report(nouns.wasteful(), List.of(), found.get()));
    }
}
