package kontor.store.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import kontor.store.sql.KeySet.Singles;

/**
 * The rows whose keys are in certain sets.
 *
 * @param keys the set of each restricted column, by its expression
 */
record Region(Map<String, KeySet> keys) {
    static final Region ALL = new Region(Map.of());

    static Region of(KeySet keys) {
        return keys.isAll() ? ALL : new Region(Map.of(keys.column().comparable(), keys));
    }

    /** Returns the smallest region that contains one or more others. */
    static Region around(List<Region> regions) {
        var around = ALL;
        for (var first : regions.getFirst().keys.values()) {
            var sets = regions.stream().map(one -> one.keysOf(first.column())).toList();
            around = around.and(of(KeySet.union(first.column(), sets)));
        }
        return around;
    }

    KeySet keysOf(Dialect.Column column) {
        return Objects.requireNonNullElseGet(keys.get(column.comparable()), () -> KeySet.all(column));
    }

    Region and(Region other) {
        var both = new TreeMap<>(keys);
        other.keys.forEach((column, set) -> both.merge(column, set, KeySet::and));
        return new Region(both);
    }

    /** Returns the parts of some regions that lie in this one. */
    List<Region> clip(List<Region> regions) {
        return regions.stream().map(this::and).filter(one -> !one.isEmpty()).toList();
    }

    boolean isEmpty() {
        return keys.values().stream().anyMatch(KeySet::isEmpty);
    }

    /** Returns the condition that a row is in this region, which is not empty. */
    Sql condition(Dialect dialect) {
        var all = new ArrayList<>(List.of(Sql.of(dialect.constant(true))));
        keys.values()
                .forEach(set ->
                        all.add(Sql.of("(", Sql.join(" OR ", set.conditions(dialect, Singles.EQUALITIES)), ")")));
        return Sql.join(" AND ", all);
    }
}
