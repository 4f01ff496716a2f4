package kontor.store.embedded.query;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.where.Filter;
import kontor.sdk.words.Sort;
import kontor.store.embedded.schema.SqliteNounTable;
import org.jspecify.annotations.Nullable;

/**
 * The query for one page of sorted rows. A missing value is smaller than any other, in both directions, and ties are ordered by id. A
 * page begins after the keys of the previous page's last row, so that later pages cost no more than the first.
 */
final class RowQuery {
    private final SqliteNounTable table;
    private final List<String> keys = new ArrayList<>();
    private final List<Boolean> descending = new ArrayList<>();
    private final List<@Nullable Object> selected = new ArrayList<>();
    private final List<@Nullable Object> condition = new ArrayList<>();
    private final List<@Nullable Object> ordered = new ArrayList<>();
    private final StringBuilder where = new StringBuilder();

    RowQuery(
            SqliteNounTable table,
            KernelCallbacks callbacks,
            Filter filter,
            List<Sort<?>> sorts,
            @Nullable String cursor) {
        this.table = table;
        var sql = new WhereSql(table, callbacks);
        where.append(" WHERE _deleted = 0 AND ").append(sql.of(filter));
        condition.addAll(sql.values());
        for (var sort : sorts) {
            var key = sql.key(sort.field());
            keys.add(key.sql());
            selected.addAll(key.values());
            ordered.addAll(key.values());
            descending.add(sort.descending());
        }
        if (cursor != null) {
            after(PageCursor.keys(cursor, sorts.size() + 1), sql, sorts);
        }
    }

    /**
     * Returns the SQL that selects the row numbers, ids and sort keys. The rows are read afterwards: in a large table, sorting whole rows
     * would take seconds, and as much memory as their size.
     */
    String select(int limit) {
        var keyed = keys.stream().map(key -> ", " + key).collect(Collectors.joining());
        var order = new StringBuilder(" ORDER BY ");
        for (int i = 0; i < keys.size(); i++) {
            order.append(keys.get(i)).append(descending.get(i) ? " DESC, " : ", ");
        }
        return "SELECT _row, id" + keyed + " FROM " + table.relation() + where + order + "id LIMIT " + limit;
    }

    List<@Nullable Object> values() {
        var all = new ArrayList<@Nullable Object>(selected);
        all.addAll(condition);
        all.addAll(ordered);
        return all;
    }

    // (k1, k2, id) after (v1, v2, last): k1 after v1, or k1 is v1 and (k2 after v2, or k2 is v2 and id > last).
    private void after(List<@Nullable Object> last, WhereSql sql, List<Sort<?>> sorts) {
        where.append(" AND ");
        for (int i = 0; i < sorts.size(); i++) {
            var value = last.get(i);
            var key = sql.key(sorts.get(i).field());
            bound(key, value, descending.get(i));
            where.append('(');
            if (value == null) {
                where.append(descending.get(i) ? "0" : "(" + key.sql() + " IS NOT NULL)");
                condition.addAll(descending.get(i) ? List.of() : key.values());
            } else if (descending.get(i)) {
                where.append('(')
                        .append(key.sql())
                        .append(" < ? OR ")
                        .append(key.sql())
                        .append(" IS NULL)");
                condition.addAll(key.values());
                condition.add(value);
                condition.addAll(key.values());
            } else {
                where.append(key.sql()).append(" > ?");
                condition.addAll(key.values());
                condition.add(value);
            }
            where.append(" OR (").append(key.sql()).append(" IS ? AND ");
            condition.addAll(key.values());
            condition.add(value);
        }
        where.append("id > ?").append("))".repeat(sorts.size()));
        condition.add(last.getLast());
    }

    // Repeats the lower bound in a form that an index can seek to.
    private void bound(WhereSql.Key key, @Nullable Object value, boolean down) {
        if (value != null && !down) {
            where.append(key.sql()).append(" >= ? AND ");
            condition.addAll(key.values());
            condition.add(value);
        }
    }
}
