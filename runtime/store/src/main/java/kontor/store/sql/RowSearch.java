package kontor.store.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kontor.kernel.where.Filter;
import kontor.store.sql.Dialect.Column;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the indexes for a filter by trying them. Each is read up to a budget, which grows until one of them ends, so a query costs a
 * small multiple of its best plan. A database's statistics would be missing or outdated in a growing table, and miss rare values.
 *
 * <p>The indexes only select candidates, to which the whole filter is applied afterwards.
 */
@ApiStatus.Internal
public final class RowSearch {
    static final int FIRST_BUDGET = 16;
    static final int GROWTH = 4;
    // SQLite unites at most 500 queries.
    private static final int MOST_RANGES = 256;
    private static final int MOST_RANGES_OF_REGION = 64;

    private final IndexedTable table;
    private final List<TableIndex> indexes;
    private final Regions finder;
    private final List<Region> regions;

    RowSearch(IndexedTable table, Filter filter) throws SQLException {
        // Refuses a condition that is too long, even if no row is read.
        WhereSql.from(table.dialect(), filter);
        this.table = table;
        var usable = table.indexes();
        this.indexes = usable.stream()
                .filter(index -> !index.equals(TableIndex.CHANGED))
                .toList();
        this.finder = new Regions(table, usable);
        this.regions = finder.of(filter, true);
    }

    @Nullable
    Column column(String field) throws SQLException {
        return finder.column(field);
    }

    /** Returns the dialect for a query that reads all rows that match a filter, in the same snapshot. */
    public static Dialect narrowed(IndexedTable table, Filter filter) throws SQLException {
        return filter.equals(Filter.EVERY) ? table.dialect() : new RowSearch(table, filter).narrowest(Region.ALL);
    }

    /** Counts the values in the lists of a filter. */
    public static long listedValues(Filter filter) {
        return switch (filter) {
            case Filter.Compare compare -> compare.value().size();
            case Filter.All(var all) ->
                all.stream().mapToLong(RowSearch::listedValues).sum();
            case Filter.Any(var any) ->
                any.stream().mapToLong(RowSearch::listedValues).sum();
            case Filter.Not(var not) -> listedValues(not);
        };
    }

    /** Returns the useful scans for each of the filter's regions in a window, the most promising first. */
    List<List<IndexScan>> choices(Region window, @Nullable Column order) {
        return window.clip(regions).stream().map(region -> scans(region, order)).toList();
    }

    private List<IndexScan> scans(Region region, @Nullable Column order) {
        var scans = new ArrayList<IndexScan>();
        for (var index : indexes) {
            var scan = scan(index, region, order);
            if ((scan.isOrdered() || !scan.narrowedBy().isEmpty())
                    && scans.stream().noneMatch(one -> one.replaces(scan))) {
                scans.removeIf(scan::replaces);
                scans.add(scan);
            }
        }
        scans.sort(Comparator.comparingInt(scan -> -scan.narrowedBy().size()));
        return scans;
    }

    private IndexScan scan(TableIndex index, Region region, @Nullable Column order) {
        return IndexScan.of(table, index, region, order, Math.min(MOST_RANGES_OF_REGION, MOST_RANGES / regions.size()));
    }

    /** Returns the dialect that reads all candidates in a window. */
    Dialect narrowest(Region window) throws SQLException {
        var choices = choices(window, null);
        if (choices.stream().anyMatch(List::isEmpty)) {
            return within(window, table.whole());
        }
        var chosen = new ArrayList<IndexScan>();
        for (var scans : choices) {
            chosen.add(scans.size() == 1 ? scans.getFirst() : shortest(scans));
        }
        return reading(chosen, window);
    }

    private static IndexScan shortest(List<IndexScan> scans) throws SQLException {
        for (long budget = FIRST_BUDGET; ; budget *= GROWTH) {
            for (var scan : scans) {
                if (scan.hasAtMost(budget)) {
                    return scan;
                }
            }
        }
    }

    /** Returns the dialect that reads what some scans find in a window. */
    Dialect reading(List<IndexScan> chosen, Region window) {
        var scans = chosen.stream()
                .flatMap(one -> window.clip(List.of(one.region())).stream().map(part -> scan(one.index(), part, null)))
                .toList();
        if (scans.isEmpty()) {
            return table.over(Sql.of("(SELECT * FROM ", table.dialect().table(), " LIMIT 0) w"));
        }
        var first = scans.getFirst();
        var rows = scans.size() == 1 && first.ranges().size() == 1
                ? table.range(first.index(), first.ranges().getFirst(), false)
                : table.located(Sql.join(
                        " UNION ALL ",
                        scans.stream()
                                .map(scan -> scan.select(table.locator(), false, IndexScan.FENCE))
                                .toList()));
        return within(window, Sql.of("(SELECT *", rows, IndexScan.FENCE, ") c"));
    }

    private Dialect within(Region window, Sql candidates) {
        return table.over(Sql.of("(SELECT * FROM ", candidates, " WHERE ", window.condition(table.dialect()), ") w"));
    }
}
