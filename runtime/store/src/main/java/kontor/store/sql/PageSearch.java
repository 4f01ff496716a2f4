package kontor.store.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.words.Sort;
import kontor.store.sql.Dialect.Column;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Fills a page from consecutive windows of its sort keys. A window ends where the best index has used up the budget of a {@link RowSearch},
 * so only that many rows are sorted. The rows that have the key at its end may be many, and are searched in the same way by the next
 * sort field, or by id. That is why one index serves both directions, although ties always ascend.
 */
@ApiStatus.Internal
public final class PageSearch<T> {
    /** A larger limit is mostly a ceiling, and says nothing about the rows to expect. */
    private static final int USUAL_PAGE = 128;

    /** Runs a query of {@link RowQuery#keys}. */
    public interface Reader<T> {
        List<T> read(Sql query) throws SQLException;
    }

    /** How far a scan gets with a budget: to its end, or else to a key. */
    private record Reach(
            IndexScan scan, boolean isEnd, @Nullable Object key) {}

    private record Order(Column column, boolean descending) implements Comparator<Reach> {
        KeySet after(@Nullable Object key) {
            return descending ? KeySet.below(column, key) : KeySet.above(column, key);
        }

        KeySet before(@Nullable Object key) {
            return new Order(column, !descending).after(key);
        }

        @Override
        public int compare(Reach a, Reach b) {
            if (a.isEnd || b.isEnd) {
                return Boolean.compare(a.isEnd, b.isEnd);
            }
            return descending ? KeySet.compare(column, b.key, a.key) : KeySet.compare(column, a.key, b.key);
        }
    }

    private final RowSearch search;
    private final Filter filter;
    private final List<Sort<?>> sorts;
    private final @Nullable Place after;
    private final int limit;
    private final Reader<T> reader;
    private final List<T> found = new ArrayList<>();

    private PageSearch(
            IndexedTable table, Filter filter, List<Sort<?>> sorts, @Nullable Place after, int limit, Reader<T> reader)
            throws SQLException {
        this.search = new RowSearch(table, filter);
        this.filter = filter;
        this.sorts = sorts;
        this.after = after;
        this.limit = limit;
        this.reader = reader;
    }

    /** Returns the first rows after a place. */
    public static <T> List<T> page(
            IndexedTable table, Filter filter, List<Sort<?>> sorts, @Nullable Place after, int limit, Reader<T> reader)
            throws SQLException {
        var page = new PageSearch<>(table, filter, sorts, after, limit, reader);
        page.walk(Region.ALL, 0, after);
        return page.found;
    }

    /** Returns the first rows after an id. */
    public static <T> List<T> byId(
            IndexedTable table, Filter filter, @Nullable String after, int limit, Reader<T> reader)
            throws SQLException {
        return page(table, filter, List.of(), after == null ? null : new Place(List.of(), after), limit, reader);
    }

    /** Adds the rows of a region in which the first {@code depth} sort keys tie, and which may contain the cursor. */
    private void walk(Region ties, int depth, @Nullable Place cursor) throws SQLException {
        if (found.size() >= limit) {
            return;
        }
        boolean isId = depth == sorts.size();
        var column = search.column(isId ? "id" : sorts.get(depth).field());
        if (column == null
                || search.choices(ties, column).stream().flatMap(List::stream).noneMatch(IndexScan::isOrdered)) {
            add(search.narrowest(ties));
            return;
        }
        var order = new Order(column, !isId && sorts.get(depth).descending());
        var ahead = ties;
        if (cursor != null) {
            var key = isId ? cursor.id() : RowQuery.key(cursor.keys().get(depth));
            if (!isId) {
                walk(ties.and(Region.of(KeySet.only(column, key))), depth + 1, cursor);
            }
            ahead = ties.and(Region.of(order.after(key)));
        }
        advance(ahead, order, depth);
    }

    private void advance(Region region, Order order, int depth) throws SQLException {
        var ahead = region;
        long first = limit > USUAL_PAGE ? RowSearch.FIRST_BUDGET : Math.max(limit, RowSearch.FIRST_BUDGET);
        // Each window sends the whole filter, so it should not be shorter than that.
        first = Math.max(first, RowSearch.listedValues(filter));
        for (long budget = first; found.size() < limit; budget *= RowSearch.GROWTH) {
            var choices = search.choices(ahead, order.column);
            if (choices.isEmpty() || choices.stream().anyMatch(List::isEmpty)) {
                add(search.narrowest(ahead));
                return;
            }
            var reaches = new ArrayList<Reach>();
            for (var scans : choices) {
                furthest(scans, order, budget).ifPresent(reaches::add);
            }
            if (reaches.size() < choices.size()) {
                continue;
            }
            var scans = reaches.stream().map(Reach::scan).toList();
            var end = Collections.min(reaches, order);
            if (end.isEnd) {
                add(search.reading(scans, ahead));
                return;
            }
            if (depth == sorts.size()) {
                add(search.reading(
                        scans, ahead.and(Region.of(order.after(end.key).not()))));
            } else {
                add(search.reading(scans, ahead.and(Region.of(order.before(end.key)))));
                walk(ahead.and(Region.of(KeySet.only(order.column, end.key))), depth + 1, null);
            }
            ahead = ahead.and(Region.of(order.after(end.key)));
        }
    }

    // A scan in another order gets nowhere until the budget covers all of it.
    private static Optional<Reach> furthest(List<IndexScan> scans, Order order, long budget) throws SQLException {
        var reaches = new ArrayList<Reach>();
        for (var scan : scans) {
            if (scan.isOrdered()) {
                var stop = scan.keysAfter(budget, order.column, order.descending).stream()
                        .map(key -> new Reach(scan, false, key))
                        .min(order);
                if (stop.isEmpty()) {
                    return Optional.of(new Reach(scan, true, null));
                }
                reaches.add(stop.get());
            } else if (scan.hasAtMost(budget)) {
                return Optional.of(new Reach(scan, true, null));
            }
        }
        return reaches.stream().max(order);
    }

    private void add(Dialect window) throws SQLException {
        found.addAll(reader.read(RowQuery.keys(window, filter, sorts, after, limit - found.size())));
    }
}
