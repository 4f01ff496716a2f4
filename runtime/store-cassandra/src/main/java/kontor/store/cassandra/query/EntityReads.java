package kontor.store.cassandra.query;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.kernel.where.RowOrder.Place;
import kontor.kernel.where.Tally;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Parallel;
import kontor.store.cassandra.entity.EventTable;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.journal.JournalStore.EntityId;
import org.jspecify.annotations.Nullable;

/** Reads entities: their current state, history, rows and aggregates. See {@link kontor.kernel.port.Store}. */
public final class EntityReads {
    /** The maximum number of rows that one query reads, which takes a few seconds. */
    static final long MAX_ROWS_READ = 500_000;

    private static final int CONCURRENCY = 16;
    private static final int EVENTS_PAGE = 64;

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
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            var all = table.all();
            return NounQuery.readRow(cql, all, id).thenApply(row -> row.map(found -> table.entity(all, found)));
        });
    }

    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        return Cql.catching(() -> {
            var stored = nouns.get(noun).storedName();
            var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
            long first = Math.max(0, after);
            return events(stored, id, first, first + Math.max(0, limit), page).thenApply(_ -> page.items());
        });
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

    public CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since) {
        return Cql.catching(() -> NounQuery.readRow(cql, nouns.get(noun).some(List.of()), id)
                .thenCompose(row -> row.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : applied(
                                nouns.get(noun).storedName(),
                                id,
                                key,
                                since,
                                row.get().getLong(1))));
    }

    // Reads newest first, in small pages, because the event is usually a recent one.
    private CompletionStage<Optional<EntityEvent>> applied(
            String noun, String id, StepKey key, Instant since, long last) {
        if (last < 1) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        int part = EventTable.part(last);
        return cql.all(
                        EventTable.SELECT + " AND version <= ? ORDER BY version DESC LIMIT ?",
                        noun,
                        id,
                        part,
                        last,
                        EVENTS_PAGE)
                .thenCompose(rows -> {
                    for (var row : rows) {
                        var event = EventTable.event(row);
                        if (event.time().isBefore(since)) {
                            return CompletableFuture.completedStage(Optional.empty());
                        }
                        if (event.key().run().equals(key.run()) && event.key().step() == key.step()) {
                            return CompletableFuture.completedStage(Optional.of(event));
                        }
                    }
                    return applied(noun, id, key, since, last - Math.max(1, rows.size()));
                });
    }

    // --- rows

    public CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            var order = order(table.noun(), sort);
            var from = cursor == null ? null : RowCursors.parse(order, cursor);
            return sort.isEmpty()
                    ? byId(table, order, where, limit, from)
                    : sorted(table, order, where, sort, limit, from);
        });
    }

    private static RowOrder order(NounModel noun, List<Sort<?>> sorts) {
        for (var sort : sorts) {
            if (Filters.shape(noun, sort.field()) == null) {
                throw new KontorException(Code.UNKNOWN_FIELD, noun.name() + " has no field '" + sort.field() + "'");
            }
        }
        return new RowOrder(noun, sorts);
    }

    private CompletionStage<Page<EntityRow>> byId(
            NounTable table, RowOrder order, Filter where, int limit, @Nullable Place from) {
        return new NounQuery(cql, table, where, table.all(), maxRows)
                .rows(from == null ? null : from.id(), limit)
                .thenApply(page -> {
                    var items = page.items();
                    return new Page<>(
                            items,
                            page.isFull() && !items.isEmpty()
                                    ? RowCursors.of(order.place(
                                            items.getLast().id(),
                                            items.getLast().entity()))
                                    : null);
                });
    }

    // Reads all matching rows, and retains only the first ones in the sort order.
    private CompletionStage<Page<EntityRow>> sorted(
            NounTable table, RowOrder order, Filter where, List<Sort<?>> sort, int limit, @Nullable Place from) {
        var paths = IndexFilter.fields(where);
        sort.forEach(one -> paths.add(one.field()));
        var some = table.some(paths);
        var first = new PriorityQueue<>(order.comparator().reversed());
        return new NounQuery(cql, table, where, some, maxRows)
                .each(row -> {
                    var place = order.place(NounTable.id(row), table.entity(some, row));
                    if (from == null || order.comparator().compare(place, from) > 0) {
                        first.add(place);
                        if (first.size() > limit + 1) {
                            first.remove();
                        }
                    }
                })
                .thenCompose(_ -> {
                    var places = first.stream().sorted(order.comparator()).toList();
                    return reread(table, places, where, 0, PageItems.ofRows(limit), places.size() > limit);
                });
    }

    // Reads the whole rows, a few at a time, until the page is full.
    private CompletionStage<Page<EntityRow>> reread(
            NounTable table, List<Place> places, Filter where, int from, PageItems<EntityRow> page, boolean more) {
        if (from == places.size()) {
            // Each row is on the page or no longer matches.
            var next = more ? RowCursors.of(places.getLast()) : null;
            return CompletableFuture.completedStage(new Page<>(page.items(), next));
        }
        var some = places.subList(from, Math.min(places.size(), from + page.room()));
        return reread(table, some, where).thenCompose(rows -> {
            for (int i = 0; i < some.size(); i++) {
                var row = rows.get(some.get(i).id());
                if (row != null && !page.add(row)) {
                    var next = from + i == 0 ? null : RowCursors.of(places.get(from + i - 1));
                    return CompletableFuture.completedStage(new Page<>(page.items(), next));
                }
            }
            return reread(table, places, where, from + some.size(), page, more);
        });
    }

    // Reads the rows as they are now. Rows that no longer match are dropped.
    private CompletionStage<Map<String, EntityRow>> reread(NounTable table, List<Place> places, Filter where) {
        var all = table.all();
        var rows = new HashMap<String, EntityRow>();
        return Parallel.each(
                        places,
                        CONCURRENCY,
                        place -> NounQuery.readRow(cql, all, place.id())
                                .thenAccept(found -> found.filter(NounTable::exists)
                                        .ifPresent(row -> {
                                            var entity = table.row(all, row);
                                            if (Matching.test(where, table.noun(), entity.id(), entity.entity())) {
                                                synchronized (rows) {
                                                    rows.put(entity.id(), entity);
                                                }
                                            }
                                        })))
                .thenApply(_ -> rows);
    }

    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            return new NounQuery(cql, table, where, table.some(IndexFilter.fields(where)), maxRows).ids(after, limit);
        });
    }

    public CompletionStage<Long> count(String noun, Filter where) {
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            return new NounQuery(cql, table, where, table.some(IndexFilter.fields(where)), maxRows).count();
        });
    }

    public CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit) {
        return Cql.catching(() -> {
            var table = nouns.get(noun);
            var tally = new Tally(table.noun(), what);
            var by = what.by();
            var field = what.field();
            var paths = new LinkedHashSet<>(IndexFilter.fields(where));
            if (by != null) {
                paths.add(by);
            }
            if (field != null) {
                paths.add(field);
            }
            var some = table.some(paths);
            var query = new NounQuery(cql, table, where, some, maxRows);
            if (by == null && field == null) {
                return query.count().thenApply(count -> {
                    tally.put(null, java.math.BigDecimal.valueOf(count));
                    return tally.figures(limit);
                });
            }
            return query.each(row -> {
                        var id = NounTable.id(row);
                        var entity = table.entity(some, row);
                        tally.add(
                                by == null ? null : tally.group(Matching.value(entity, id, by)),
                                field == null ? null : Matching.value(entity, id, field));
                    })
                    .thenApply(_ -> tally.figures(limit));
        });
    }

    /** Returns the ids of entities of all nouns, deleted ones included, in order, starting after the given one. */
    public CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit) {
        return entities(nouns.inOrder(), 0, after, limit, new ArrayList<>());
    }

    private CompletionStage<List<EntityId>> entities(
            List<NounTable> tables, int at, @Nullable EntityId after, int limit, List<EntityId> found) {
        if (at == tables.size() || found.size() >= limit) {
            return CompletableFuture.completedStage(found);
        }
        var table = tables.get(at);
        var noun = table.noun().name();
        int place = after == null ? 1 : noun.compareTo(after.noun());
        if (place < 0) {
            return entities(tables, at + 1, after, limit, found);
        }
        var begin = after == null || place > 0 ? null : after.id();
        return new NounQuery(cql, table, Filter.EVERY, table.some(List.of()), Long.MAX_VALUE)
                .allIds(begin, limit - found.size())
                .thenCompose(ids -> {
                    ids.forEach(id -> found.add(new EntityId(noun, id)));
                    return entities(tables, at + 1, after, limit, found);
                });
    }
}
