package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.Cursors;
import kontor.kernel.model.Json;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/**
 * The queries for pages of sorted rows. A missing value is smaller than any other, in both directions, and ties are ordered by id. A
 * page begins after the keys of the previous page's last row, and {@link PageSearch} finds its candidates.
 */
public final class RowQuery {
    private RowQuery() {}

    /**
     * Selects the number, the id and the sort keys of the first rows after a {@linkplain #place place}. The rows are read afterwards: in a
     * large table, sorting whole rows would take seconds, and as much memory as their size.
     */
    public static Sql keys(Dialect dialect, Filter filter, List<Sort<?>> sorts, @Nullable Place after, int limit) {
        var where = WhereSql.from(dialect, filter);
        var select = Sql.of("SELECT ", dialect.rowNumber(), ", id");
        var order = Sql.of(" ORDER BY ");
        for (int i = 0; i < sorts.size(); i++) {
            var sort = sorts.get(i);
            var column = dialect.column(sort.field());
            var expression = column == null ? dialect.sortKey(sort.field()) : Sql.of(column.comparable());
            select = Sql.of(select, ", ", expression);
            order = Sql.of(order, dialect.order(expression, sort.descending()), ", ");
            if (after != null) {
                // (k1, k2, id) after (v1, v2, last): k1 after v1, or k1 is v1 and (k2 after v2, or k2 is v2 and id >
                // last).
                var key = key(after.keys().get(i));
                where = Sql.of(
                        where,
                        " AND ",
                        "(",
                        beyond(dialect, expression, key, sort.descending()),
                        " OR (",
                        dialect.is(expression, key, true));
            }
        }
        if (after != null) {
            where = Sql.of(where, afterId(dialect, after.id()), "))".repeat(sorts.size()));
        }
        return Sql.of(select, where, order, "id LIMIT " + limit);
    }

    /**
     * Selects the ids of the first rows after an id.
     *
     * @deprecated use {@link PageSearch#byId}
     */
    @Deprecated
    public static Sql ids(Dialect dialect, Filter filter, @Nullable String after, int limit) {
        return Sql.of(
                "SELECT id",
                WhereSql.from(dialect, filter),
                after == null ? "" : afterId(dialect, after),
                " ORDER BY id LIMIT ",
                Sql.value(limit));
    }

    private static Sql afterId(Dialect dialect, String id) {
        return Sql.of(" AND id > ", Sql.value(WhereSql.text(Objects.requireNonNull(dialect.column("id")), id)));
    }

    private static Sql beyond(Dialect dialect, Sql expression, @Nullable Object key, boolean descending) {
        if (key == null) {
            return descending ? Sql.of(dialect.constant(false)) : Sql.of("(", expression, " IS NOT NULL)");
        }
        return descending
                ? Sql.of("(", expression, " < ", Sql.value(key), " OR ", expression, " IS NULL)")
                : Sql.of(expression, " > ", Sql.value(key));
    }

    /** Returns the place of a row with these sort keys. */
    public static Place place(List<@Nullable Object> keys, String id) {
        var json = new ArrayList<JsonNode>();
        // A double is wrapped, so that it is not decoded as a long.
        keys.forEach(key -> json.add(Json.of(key instanceof Double number ? List.of(number.toString()) : key)));
        return new Place(json, id);
    }

    static @Nullable Object key(JsonNode json) {
        if (!json.isArray()) {
            return json.isNumber() ? (Object) json.longValue() : json.textValue();
        }
        try {
            return Double.valueOf(json.path(0).asText());
        } catch (NumberFormatException e) {
            throw Cursors.foreign();
        }
    }
}
