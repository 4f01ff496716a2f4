package kontor.store.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.store.sql.Dialect.Column;
import kontor.store.sql.KeySet.Singles;
import org.jspecify.annotations.Nullable;

/**
 * The ranges of one index that contain a region.
 *
 * @param ranges the condition of each range
 * @param narrowedBy for each column that they restrict, whether they admit only the region's keys
 * @param isOrdered whether each range is in the order of the column that was asked for
 */
record IndexScan(
        IndexedTable table,
        TableIndex index,
        Region region,
        List<Sql> ranges,
        Map<String, Boolean> narrowedBy,
        boolean isOrdered) {
    /** A subquery with these clauses is planned by itself, so the conditions and the order around it cannot change its index. */
    static final String FENCE = " LIMIT " + Long.MAX_VALUE + " OFFSET 0";

    /** Returns at most so many ranges, in the order of a column if there is one and the index allows it. */
    static IndexScan of(IndexedTable table, TableIndex index, Region region, @Nullable Column order, int most) {
        var dialect = table.through(index);
        var ranges = List.of(Sql.of(dialect.constant(true)));
        var narrowedBy = new HashMap<String, Boolean>();
        boolean isOrdered = false;
        for (var field : index.fields()) {
            var column = Objects.requireNonNull(dialect.column(field));
            boolean isOrder = order != null && order.comparable().equals(column.comparable());
            var keys = region.keysOf(column);
            if (keys.isAll()) {
                isOrdered |= isOrder;
                break;
            }
            var leading = order == null || isOrder ? Singles.ONE_LIST : Singles.LISTS_OF_ONE;
            var singles = narrowedBy.isEmpty() ? leading : Singles.EQUALITIES;
            var conditions = keys.conditions(dialect, singles);
            boolean isExact = ranges.size() * conditions.size() <= most;
            if (!isExact) {
                keys = keys.span();
                conditions = keys.conditions(dialect, singles);
            }
            if (ranges.size() * conditions.size() > most) {
                break;
            }
            ranges = product(ranges, conditions);
            narrowedBy.put(column.comparable(), isExact);
            isOrdered |= isOrder;
            if (!keys.isDiscrete()) {
                break;
            }
        }
        return order == null || isOrdered
                ? new IndexScan(table, index, region, ranges, narrowedBy, isOrdered)
                : of(table, index, region, null, most);
    }

    private static List<Sql> product(List<Sql> some, List<Sql> others) {
        return some.stream()
                .flatMap(one -> others.stream().map(other -> Sql.of(one, " AND ", other)))
                .toList();
    }

    /** Whether this scan is at least as good as another, whatever the table holds. */
    boolean replaces(IndexScan other) {
        return narrowedBy.entrySet().containsAll(other.narrowedBy.entrySet()) && (isOrdered || !other.isOrdered);
    }

    /** Whether the ranges together have no more than so many entries. It reads no more than that. */
    boolean hasAtMost(long entries) throws SQLException {
        return table.keys(Sql.of(select("1", false, " LIMIT " + (entries + 1)), " LIMIT 1 OFFSET " + entries))
                .isEmpty();
    }

    /** Returns the key that follows so many entries, for each range that has more. */
    List<@Nullable Object> keysAfter(long entries, Column order, boolean descending) throws SQLException {
        return table.keys(select(order.comparable(), descending, " LIMIT 1 OFFSET " + entries));
    }

    /** Selects an expression from each range, up to a limit. */
    Sql select(String expression, boolean descending, String limit) {
        return Sql.join(
                " UNION ALL ",
                ranges.stream()
                        .map(range -> Sql.of(
                                "SELECT * FROM (SELECT ",
                                expression,
                                table.range(index, range, descending),
                                limit,
                                ") r"))
                        .toList());
    }
}
