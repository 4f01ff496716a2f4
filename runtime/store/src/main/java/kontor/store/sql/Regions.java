package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import kontor.kernel.model.Shape;
import kontor.kernel.text.AsciiCase;
import kontor.kernel.where.Filter;
import kontor.kernel.where.MailAddress;
import kontor.sdk.words.Condition.Operator;
import kontor.store.sql.Dialect.Column;
import org.jspecify.annotations.Nullable;

/** Finds a few regions that contain all rows that match a filter. They may overlap, and contain other rows. */
final class Regions {
    private static final int MOST = 32;
    private static final int SEEKS_PER_ADDRESS = 64;
    private static final int ADDRESS_RANGES = 16;

    private final IndexedTable table;
    private final List<TableIndex> indexes;

    Regions(IndexedTable table, List<TableIndex> indexes) {
        this.table = table;
        this.indexes = indexes;
    }

    /** Returns the regions of the rows for which a filter holds, or for which it does not. */
    List<Region> of(Filter filter, boolean holds) throws SQLException {
        return switch (filter) {
            case Filter.All(var all) -> holds ? intersection(all, true) : union(all, false);
            case Filter.Any(var any) -> holds ? union(any, true) : intersection(any, false);
            case Filter.Not(var not) -> of(not, !holds);
            case Filter.Compare compare -> Region.ALL.clip(List.of(region(compare, holds)));
        };
    }

    // By halves, because each of thousands of inequalities would otherwise copy the ranges of all earlier ones.
    private List<Region> intersection(List<Filter> filters, boolean holds) throws SQLException {
        if (filters.size() < 2) {
            return filters.isEmpty() ? List.of(Region.ALL) : of(filters.getFirst(), holds);
        }
        var some = intersection(filters.subList(0, filters.size() / 2), holds);
        var others = intersection(filters.subList(filters.size() / 2, filters.size()), holds);
        var factor = some.size() * others.size() > MOST ? List.of(Region.around(others)) : others;
        return some.stream().flatMap(one -> one.clip(factor).stream()).toList();
    }

    private List<Region> union(List<Filter> filters, boolean holds) throws SQLException {
        var byColumns = new LinkedHashMap<Set<String>, List<Region>>();
        for (var filter : filters) {
            for (var region : of(filter, holds)) {
                byColumns
                        .computeIfAbsent(region.keys().keySet(), _ -> new ArrayList<>())
                        .add(region);
            }
        }
        if (byColumns.containsKey(Set.<String>of())) {
            return List.of(Region.ALL);
        }
        var regions = new ArrayList<Region>();
        byColumns.forEach((columns, alike) -> regions.addAll(
                columns.size() == 1 || alike.size() * byColumns.size() > MOST ? List.of(Region.around(alike)) : alike));
        return regions.size() > MOST ? List.of(Region.around(regions)) : regions;
    }

    /** Returns the column in whose indexes a field is sought. */
    @Nullable
    Column column(String field) throws SQLException {
        var dialect = table.dialect();
        if (!field.equals("updatedAt") || !indexes.contains(TableIndex.CHANGED)) {
            return dialect.column(field);
        }
        var changed = table.range(TableIndex.CHANGED, Sql.of(dialect.constant(true)), false);
        boolean isDeclared = indexes.stream()
                .anyMatch(index -> index.fields().size() > 1 && index.fields().contains(field));
        return dialect.column(
                !isDeclared
                                && table.keys(Sql.of("SELECT 1", changed, " LIMIT 1"))
                                        .isEmpty()
                        ? "createdAt"
                        : field);
    }

    private Region region(Filter.Compare compare, boolean holds) throws SQLException {
        var column = column(compare.field());
        if (column == null) {
            return Region.ALL;
        }
        if (compare.value() instanceof MailAddress) {
            return holds && compare.operator() == Operator.EQ ? Region.of(spellings(column, compare)) : Region.ALL;
        }
        var keys = keys(column, compare.operator(), compare.value());
        return keys == null ? Region.ALL : Region.of(holds ? keys : keys.not());
    }

    /** Returns exactly the keys for which a comparison holds, or null if they are not known. */
    private static @Nullable KeySet keys(Column column, Operator operator, JsonNode value) {
        var present = KeySet.above(column, null);
        var key = WhereSql.key(column, value);
        return switch (operator) {
            case EQ -> among(column, List.of(value));
            case NE -> among(column, List.of(value)).not();
            case IN -> among(column, value);
            case NIN -> among(column, value).not();
            case GT -> key == null ? null : KeySet.above(column, key);
            case GTE -> key == null ? null : KeySet.below(column, key).not();
            case LT -> key == null ? null : KeySet.below(column, key).and(present);
            case LTE -> key == null ? null : KeySet.above(column, key).not().and(present);
            case EXISTS -> value.booleanValue() ? present : present.not();
            case STARTS_WITH ->
                column.shape() instanceof Shape.Text || column.shape() instanceof Shape.Choice
                        ? startingWith(column, value.textValue())
                        : null;
            case CONTAINS, MATCHES -> null;
        };
    }

    private static KeySet among(Column column, Iterable<JsonNode> values) {
        var sets = new ArrayList<KeySet>();
        for (var value : values) {
            var key = WhereSql.key(column, value);
            if (key != null || value.isNull()) {
                sets.add(KeySet.only(column, key));
            }
        }
        return KeySet.union(column, sets);
    }

    private static KeySet startingWith(Column column, String prefix) {
        var from = KeySet.below(column, prefix).not();
        var end = WhereSql.successor(prefix);
        return end == null ? from : from.and(KeySet.below(column, end));
    }

    // An address has too many spellings to try each, but one seek rules out all up to the next stored key.
    private KeySet spellings(Column column, Filter.Compare compare) throws SQLException {
        var address = AsciiCase.lower(compare.value().textValue());
        var index = indexes.stream()
                .filter(one -> one.fields().getFirst().equals(compare.field()))
                .findFirst();
        var found = new ArrayList<KeySet>();
        var next = AsciiCase.spellingAfter(address, "");
        for (int seeks = 0; next != null; seeks++) {
            if (index.isEmpty()
                    || seeks == SEEKS_PER_ADDRESS
                    || !table.through(index.get()).isIndexedWhole(address)) {
                AsciiCase.prefixes(address, ADDRESS_RANGES).forEach(prefix -> found.add(startingWith(column, prefix)));
                break;
            }
            var from = table.through(index.get()).compared(Sql.of(column.comparable()), " >= ", next);
            var stored = table.keys(
                    Sql.of("SELECT ", column.comparable(), table.range(index.get(), from, false), " LIMIT 1"));
            if (stored.isEmpty()) {
                break;
            }
            var text = String.valueOf(stored.getFirst());
            if (AsciiCase.lower(text).equals(address)) {
                found.add(KeySet.only(column, text));
            }
            next = AsciiCase.spellingAfter(address, text);
        }
        return KeySet.union(column, found);
    }
}
