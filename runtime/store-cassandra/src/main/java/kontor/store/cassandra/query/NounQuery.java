package kontor.store.cassandra.query;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.sdk.words.Sort;
import kontor.store.advice.WastefulQueries;
import kontor.store.cassandra.cql.Cql;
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

    private final Cql cql;
    private final NounTable table;
    private final Filter filter;
    private final IndexFilter where;
    private final Selection selection;
    private final ReadBudget budget;

    public NounQuery(Cql cql, NounTable table, Filter filter, Selection selection, long maxRows) {
        this.cql = cql;
        this.table = table;
        this.filter = filter;
        this.where = IndexFilter.of(table, filter);
        this.selection = selection;
        this.budget = new ReadBudget(table.noun(), maxRows);
        if (where.addressAdvice(table, filter) instanceof String advice) {
            budget.explain(advice);
        }
    }

    /** Marks this query as a substitute for an index that is not ready, and returns it. */
    NounQuery asIndexFallback() {
        budget.withoutIndex();
        return this;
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
        return where.matchesAll()
                || Matching.test(filter, table.noun(), NounTable.id(row), table.entity(selection, row));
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
        return withScanFallback(
                merge.run(sources(where.branches(), merge.last, limit, maxPage)),
                () -> merge.run(sources(List.of(List.of()), merge.last, limit, maxPage)));
    }

    private List<Source> sources(List<List<IndexFilter.Restriction>> branches, String after, int limit, int maxPage) {
        var sources = new ArrayList<Source>();
        int first = Math.min(maxPage, limit / NounTable.SLOTS + MIN_PAGE);
        for (var branch : branches) {
            for (int slot = 0; slot < NounTable.SLOTS; slot++) {
                sources.add(new Source(slot, branch, after, first, maxPage));
            }
        }
        return sources;
    }

    /** The rows that one branch finds in one partition, in the order of ids. */
    private final class Source {
        private final int slot;
        private final List<IndexFilter.Restriction> branch;
        final ArrayDeque<Row> buffered = new ArrayDeque<>();
        private String last;
        private final int maxPage;
        private int size;
        boolean exhausted;

        Source(int slot, List<IndexFilter.Restriction> branch, String after, int size, int maxPage) {
            this.slot = slot;
            this.branch = branch;
            this.last = after;
            this.size = size;
            this.maxPage = maxPage;
        }

        boolean needsRows() {
            return buffered.isEmpty() && !exhausted;
        }

        CompletionStage<Void> read() {
            int pageSize = size;
            var values = new ArrayList<Object>();
            var sql = selection.cql() + condition(slot, branch, values) + " AND id > ? LIMIT ?";
            values.add(last);
            values.add(pageSize);
            return cql.composed(sql, pageSize, values)
                    .thenCompose(page -> Cql.collect(page, new ArrayList<>(pageSize)))
                    .thenAccept(rows -> {
                        budget.spend(rows.size());
                        buffered.addAll(rows);
                        exhausted = rows.size() < pageSize;
                        last = rows.isEmpty() ? last : NounTable.id(rows.getLast());
                        size = Math.min(maxPage, size * 2);
                    });
        }
    }

    /** Merges sources in the order of ids. */
    private static final class Merge {

        private final Predicate<Row> test;
        private final Predicate<Row> taker;
        private int left;
        private String last;

        Merge(String after, int limit, Predicate<Row> test, Predicate<Row> taker) {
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
                            take(next.buffered.remove());
                        }
                        return CompletableFuture.completedStage(null);
                    });
        }

        private static boolean before(Source a, Source b) {
            return RowOrder.compareIds(NounTable.id(a.buffered.element()), NounTable.id(b.buffered.element())) < 0;
        }

        // Several branches may find the same row.
        private void take(Row row) {
            var id = NounTable.id(row);
            if (!id.equals(last) && test.test(row)) {
                left = taker.test(row) ? left - 1 : 0;
            }
            last = id;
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
        return Parallel.each(SLOTS, CONCURRENCY, slot -> each(slot, consumer));
    }

    private CompletionStage<Void> each(int slot, Consumer<Row> consumer) {
        // Another branch, or the scan after an index has failed, can find a row again.
        var seen = where.isFullScan() ? null : new HashSet<String>();
        Consumer<Row> taken = row -> {
            if (matches(row)) {
                synchronized (this) {
                    if (seen == null || seen.add(NounTable.id(row))) {
                        consumer.accept(row);
                    }
                }
            }
        };
        return withScanFallback(
                Parallel.each(where.branches(), 1, branch -> read(slot, branch, taken)),
                () -> read(slot, List.of(), taken));
    }

    private CompletionStage<Void> read(int slot, List<IndexFilter.Restriction> branch, Consumer<Row> taken) {
        var values = new ArrayList<Object>();
        var sql = selection.cql() + condition(slot, branch, values);
        return cql.composed(sql, PAGE, values).thenCompose(page -> pages(page, taken));
    }

    private CompletionStage<Void> pages(AsyncResultSet page, Consumer<Row> taken) {
        budget.spend(page.remaining());
        page.currentPage().forEach(taken);
        return page.hasMorePages()
                ? Cql.next(page).thenCompose(next -> pages(next, taken))
                : CompletableFuture.completedStage(null);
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
        var found = new AtomicLong();
        var indexed = Parallel.each(where.branches(), CONCURRENCY, branch -> {
            var values = new ArrayList<Object>();
            var sql = "SELECT id FROM " + Cql.quoted(table.relation()) + condition(slot, branch, values);
            return cql.composed(sql, PAGE, values).thenCompose(page -> Cql.each(page, _ -> found.incrementAndGet()));
        });
        return withScanFallback(
                indexed.thenAccept(_ -> total.addAndGet(found.get())),
                () -> read(slot, List.of(), row -> total.addAndGet(matches(row) ? 1 : 0)));
    }
}
