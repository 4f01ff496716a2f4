package kontor.store.cassandra.query;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.sdk.words.Sort;
import kontor.store.advice.WastefulQueries;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Slice;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTable.Selection;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a noun that match a filter. Indexes find candidates partition by partition, and the kernel tests
 * each one. Rows are returned in pages in the order of ids, or all of them in any order.
 *
 * <p>Cassandra builds an index in the background, and fails its queries until then. Such a query falls back to a scan.
 */
public final class NounQuery {
    /** The page size for reading all matches. */
    private static final int PAGE = 1_000;

    /** The page size for whole rows: as many partitions are read at once, and a row may have a megabyte. */
    private static final int WHOLE_ROWS_PAGE = 16;

    private static final int CONCURRENCY = 4;
    private static final int MIN_PAGE = 4;
    private static final List<Integer> SLOTS =
            IntStream.range(0, NounTable.SLOTS).boxed().toList();
    private static final List<List<IndexFilter.Restriction>> SCAN = List.of(List.of());

    private final Cql cql;
    private final NounTable table;
    private final Filter filter;
    private final BiPredicate<String, EntityState> test;
    private final IndexFilter where;
    private final Selection selection;
    private final ReadBudget budget;

    public NounQuery(Cql cql, NounTable table, Filter filter, Selection selection, long maxRows) {
        this(cql, table, filter, selection, new ReadBudget(table.noun(), maxRows));
    }

    private NounQuery(Cql cql, NounTable table, Filter filter, Selection selection, ReadBudget budget) {
        this.cql = cql;
        this.table = table;
        this.filter = filter;
        this.test = Matching.prepare(filter, table.noun());
        this.where = IndexFilter.of(table, filter);
        this.selection = selection;
        this.budget = budget;
        if (where.addressAdvice(table, filter) instanceof String advice) {
            budget.explain(advice);
        }
    }

    /** Marks this query as a substitute for an index that is not ready, and returns it. */
    NounQuery asIndexFallback() {
        budget.withoutIndex();
        return this;
    }

    /** Counts the matches that an index finds against the limit too, and returns this query. */
    NounQuery limitingMatches() {
        budget.includeMatches();
        return this;
    }

    /** Returns the query for those matches that also meet further conditions. The two share their limit. */
    NounQuery narrowed(List<Filter> conditions) {
        var all = new ArrayList<>(conditions);
        all.add(filter);
        return new NounQuery(cql, table, new Filter.All(all), selection, budget);
    }

    IndexFilter where() {
        return where;
    }

    /** Reports the rows that this query has read, once it has returned, counted or added so many. */
    void report(WastefulQueries log, List<Sort<?>> sorts, long returned) {
        log.watch(table.noun(), filter, sorts).ended(budget.spent(), returned);
    }

    private CompletionStage<Void> withScanFallback(
            CompletionStage<Void> indexed, Supplier<CompletionStage<Void>> scan) {
        return indexed.exceptionallyCompose(failure -> {
            if (where.isFullScan() || !Cql.lacksIndex(failure)) {
                return CompletableFuture.failedStage(failure);
            }
            budget.withoutIndex();
            return scan.get();
        });
    }

    private boolean matches(Row row) {
        if (!NounTable.exists(row)) {
            return false;
        }
        return where.matchesAll() || test.test(NounTable.id(row), table.entity(selection, row));
    }

    // --- by id

    /** Returns the stored rows with these ids, deleted ones included, in the order of ids. */
    private CompletionStage<List<Row>> byId(Set<String> ids) {
        var rows = new ArrayList<Row>();
        return Parallel.each(
                        ids,
                        CONCURRENCY * CONCURRENCY,
                        id -> readRow(cql, selection, id)
                                .thenAccept(found -> found.ifPresent(row -> {
                                    synchronized (rows) {
                                        rows.add(row);
                                    }
                                })))
                .thenApply(_ -> {
                    rows.sort(Comparator.comparing(NounTable::id, RowOrder::compareIds));
                    return rows;
                });
    }

    /** Returns the row of an entity, even of a deleted one. */
    static CompletionStage<java.util.Optional<Row>> readRow(Cql cql, Selection selection, String id) {
        return cql.first(selection.cql() + " WHERE \"" + NounTable.SLOT + "\" = ? AND id = ?", NounTable.slot(id), id)
                .thenApply(row -> row.filter(NounTable::isEntity));
    }

    // --- in the order of ids

    /** Passes the matching rows after an id to the taker, until the limit is reached or the taker declines one. */
    CompletionStage<Void> rows(@Nullable String after, int limit, Predicate<EntityRow> taker) {
        return inOrder(after, limit, WHOLE_ROWS_PAGE, this::matches, row -> taker.test(table.row(selection, row)));
    }

    /** Returns the ids of the matching rows after an id, up to the limit. */
    public CompletionStage<List<String>> ids(@Nullable String after, int limit) {
        return inOrder(after, limit, this::matches)
                .thenApply(rows -> rows.stream().map(NounTable::id).toList());
    }

    /** Returns the ids of the entities after an id, deleted ones included. */
    public CompletionStage<List<String>> allIds(@Nullable String after, int limit) {
        return inOrder(after, limit, NounTable::isEntity)
                .thenApply(rows -> rows.stream().map(NounTable::id).toList());
    }

    /** Returns the same ids as {@link #allIds}, each with whether its entity is deleted. */
    public CompletionStage<List<Map.Entry<String, Boolean>>> deletions(@Nullable String after, int limit) {
        return inOrder(after, limit, NounTable::isEntity)
                .thenApply(rows -> rows.stream()
                        .map(row -> Map.entry(NounTable.id(row), !NounTable.exists(row)))
                        .toList());
    }

    /** Returns the matching rows with the lowest ids. */
    CompletionStage<List<Row>> first(int limit) {
        return inOrder(null, limit, this::matches);
    }

    CompletionStage<List<Row>> inOrder(@Nullable String after, int limit, Predicate<Row> test) {
        var rows = new ArrayList<Row>();
        return inOrder(after, limit, PAGE, test, rows::add).thenApply(_ -> rows);
    }

    /**
     * Passes rows to the taker in order, until the limit is reached or the taker declines one. Reads at most
     * {@code maxPage} rows of a partition at once.
     */
    private CompletionStage<Void> inOrder(
            @Nullable String after, int limit, int maxPage, Predicate<Row> test, Predicate<Row> taker) {
        if (limit <= 0 || where.matchesNone()) {
            return CompletableFuture.completedStage(null);
        }
        if (where.ids() != null) {
            return byId(where.ids())
                    .thenAccept(rows -> rows.stream()
                            .filter(row -> after == null || RowOrder.compareIds(NounTable.id(row), after) > 0)
                            .filter(test)
                            .limit(limit)
                            .takeWhile(taker)
                            .forEach(_ -> {}));
        }
        var merge = new Merge(after == null ? "" : after, limit, test, taker);
        var size = new PageSize(Math.min(maxPage, limit / NounTable.SLOTS + MIN_PAGE), maxPage);
        return read(SLOTS, merge, size);
    }

    private CompletionStage<Void> read(List<Integer> slots, Merge merge, PageSize size) {
        return withScanFallback(
                merge.run(sources(selection.cql(), slots, where.branches(), merge.last, size)),
                () -> merge.run(sources(selection.cql(), slots, SCAN, merge.last, size)));
    }

    private List<Source> sources(
            String select,
            List<Integer> slots,
            List<List<IndexFilter.Restriction>> branches,
            String after,
            PageSize size) {
        return branches.stream()
                .flatMap(branch -> slots.stream().map(slot -> new Source(select, slot, branch, after, size)))
                .toList();
    }

    /** The number of rows in a source's next request, which doubles up to a maximum. */
    private record PageSize(int rows, int max) {
        static final PageSize FULL = new PageSize(PAGE, PAGE);

        PageSize next() {
            return new PageSize(Math.min(max, rows * 2), max);
        }
    }

    /**
     * The rows that one branch finds in one partition, in the order of ids.
     *
     * <p>An index lists deleted rows until they are compacted, and looks each one up. If it does not get past them in
     * time, the source makes a detour: it scans, which passes them much faster, and then returns to the index.
     */
    private final class Source {
        private final int slot;
        private final String query;
        private final List<Object> values = new ArrayList<>();
        /** The partition and the branch, whichever columns are selected. */
        private final List<Object> key;

        final boolean isIndexed;
        final ArrayDeque<Row> buffered = new ArrayDeque<>();
        private String last;
        private PageSize size;
        private long leftOfDetour;
        private long nextDetour = PAGE;
        boolean exhausted;

        Source(String select, int slot, List<IndexFilter.Restriction> branch, String after, PageSize size) {
            this.slot = slot;
            this.query = select + condition(slot, branch, values) + " AND id > ? LIMIT ?";
            this.key = List.of(table.relation(), slot, branch);
            this.isIndexed = !branch.isEmpty();
            this.last = after;
            this.size = size;
        }

        boolean needsRows() {
            return buffered.isEmpty() && !exhausted;
        }

        CompletionStage<Void> read() {
            if (!isIndexed) {
                return scan().thenAccept(this::buffer);
            }
            return leftOfDetour > 0 || cql.detours().covers(key, last) ? detour() : byIndex();
        }

        private CompletionStage<List<Row>> scan() {
            var select = selection.cql() + " WHERE \"" + NounTable.SLOT + "\" = ?";
            return Slice.ofIds(cql, table.relation(), select, List.of(slot), last)
                    .first(size.rows());
        }

        private CompletionStage<Void> byIndex() {
            var bound = new ArrayList<>(values);
            bound.add(last);
            bound.add(size.rows());
            return cql.composed(query, size.rows(), bound)
                    .thenCompose(page -> Cql.collect(page, new ArrayList<>()))
                    .thenAccept(this::buffer)
                    .exceptionallyCompose(failure -> {
                        if (!Cql.isTimeout(failure) && !Cql.isAborted(failure)) {
                            return CompletableFuture.failedStage(failure);
                        }
                        // Deleted rows may lie among all the others, and each attempt costs a timeout.
                        leftOfDetour = nextDetour;
                        nextDetour *= 4;
                        return detour();
                    });
        }

        private CompletionStage<Void> detour() {
            var from = last;
            return scan().thenAccept(rows -> {
                buffer(rows);
                buffered.removeIf(row -> !matches(row));
                if (leftOfDetour > 0) {
                    leftOfDetour -= rows.size();
                    cql.detours().add(key, from, last);
                }
            });
        }

        private void buffer(List<Row> rows) {
            budget.read(rows.size(), isIndexed);
            buffered.addAll(rows);
            exhausted = rows.size() < size.rows();
            last = rows.isEmpty() ? last : NounTable.id(rows.getLast());
            size = size.next();
        }
    }

    /** Merges sources in the order of ids. */
    private final class Merge {
        private final Predicate<Row> test;
        private final Predicate<Row> taker;
        private long left;
        private String last;

        Merge(String after, long limit, Predicate<Row> test, Predicate<Row> taker) {
            this.last = after;
            this.left = limit;
            this.test = test;
            this.taker = taker;
        }

        CompletionStage<Void> run(List<Source> sources) {
            var drained = sources.stream().filter(Source::needsRows).toList();
            return Parallel.each(drained, CONCURRENCY * CONCURRENCY, Source::read)
                    .thenCompose(_ -> {
                        while (left > 0) {
                            Source next = null;
                            for (var source : sources) {
                                if (source.needsRows()) {
                                    return run(sources);
                                }
                                if (!source.buffered.isEmpty() && (next == null || before(source, next))) {
                                    next = source;
                                }
                            }
                            if (next == null) {
                                break;
                            }
                            take(next);
                        }
                        return CompletableFuture.completedStage(null);
                    });
        }

        private static boolean before(Source a, Source b) {
            return RowOrder.compareIds(NounTable.id(a.buffered.element()), NounTable.id(b.buffered.element())) < 0;
        }

        // Several branches may find the same row.
        private void take(Source source) {
            var row = source.buffered.remove();
            var id = NounTable.id(row);
            if (id.equals(last)) {
                return;
            }
            last = id;
            if (test.test(row)) {
                left = taker.test(row) ? left - 1 : 0;
            } else if (source.isIndexed) {
                budget.foundInVain();
            }
        }
    }

    // --- all matches

    /** Passes each matching row to the consumer, one at a time and in any order. */
    CompletionStage<Void> each(Consumer<Row> consumer) {
        if (where.matchesNone()) {
            return CompletableFuture.completedStage(null);
        }
        if (where.ids() != null) {
            return byId(where.ids())
                    .thenAccept(rows -> rows.stream().filter(this::matches).forEach(consumer));
        }
        Consumer<Row> inTurn = row -> {
            synchronized (this) {
                consumer.accept(row);
            }
        };
        return Parallel.each(
                SLOTS, CONCURRENCY, slot -> read(List.of(slot), toTheEnd("", this::matches, inTurn), PageSize.FULL));
    }

    private Merge toTheEnd(String after, Predicate<Row> test, Consumer<Row> consumer) {
        return new Merge(after, Long.MAX_VALUE, test, row -> {
            consumer.accept(row);
            return true;
        });
    }

    private static String condition(int slot, List<IndexFilter.Restriction> branch, List<Object> values) {
        values.add(slot);
        branch.forEach(part -> values.add(part.value()));
        return " WHERE \"" + NounTable.SLOT + "\" = ?"
                + branch.stream()
                        .map(part -> " AND " + Cql.quoted(part.column()) + " " + part.operator() + " ?")
                        .collect(Collectors.joining());
    }

    // --- counting

    /** Counts the matching rows. */
    CompletionStage<Long> count() {
        if (where.matchesNone()) {
            return CompletableFuture.completedStage(0L);
        }
        if (where.matchesAll()) {
            return storedCount(cql, table);
        }
        var count = new AtomicLong();
        var counted = where.exact() && where.ids() == null
                ? Parallel.each(SLOTS, CONCURRENCY, slot -> count(slot, count))
                : each(_ -> count.incrementAndGet());
        return counted.thenApply(_ -> count.get());
    }

    /** Returns the noun's number of rows, as stored by the shards' owners. */
    static CompletionStage<Long> storedCount(Cql cql, NounTable table) {
        return cql.all("SELECT total FROM k_count WHERE noun = ?", table.storedName())
                .thenApply(
                        rows -> rows.stream().mapToLong(row -> row.getLong(0)).sum());
    }

    // Counts ids on this side, one page per request: all pages of a count(*) would share one request's deadline.
    private CompletionStage<Void> count(int slot, AtomicLong total) {
        Consumer<Row> count = _ -> total.incrementAndGet();
        var ids = "SELECT id FROM " + Cql.quoted(table.relation());
        var indexed = toTheEnd("", _ -> true, count);
        return withScanFallback(
                indexed.run(sources(ids, List.of(slot), where.branches(), "", PageSize.FULL)),
                () -> toTheEnd(indexed.last, this::matches, count)
                        .run(sources(selection.cql(), List.of(slot), SCAN, indexed.last, PageSize.FULL)));
    }
}
