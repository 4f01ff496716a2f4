package kontor.store.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.store.sql.Dialect.Column;
import org.jspecify.annotations.Nullable;

/** A set of a column's keys, as ascending ranges that do not touch. Null is the smallest key. */
final class KeySet {
    private enum Side {
        BELOW,
        ABOVE,
        END
    }

    /** A place between keys: next to one, or after all. */
    private record Cut(@Nullable Object key, Side side) {}

    private record Range(Cut from, Cut to) {}

    private static final Cut START = new Cut(null, Side.BELOW);
    private static final Cut ABOVE_NULL = new Cut(null, Side.ABOVE);
    private static final Cut END = new Cut(null, Side.END);

    private final Column column;
    private final List<Range> ranges = new ArrayList<>();

    private KeySet(Column column, Stream<Range> given) {
        this.column = column;
        var order = Comparator.<Cut, Boolean>comparing(END::equals)
                .thenComparing((a, b) -> compare(column, a.key, b.key))
                .thenComparing(Cut::side);
        given.filter(range -> order.compare(range.from, range.to) < 0)
                .sorted(Comparator.comparing(Range::from, order))
                .forEachOrdered(range -> {
                    if (ranges.isEmpty() || order.compare(ranges.getLast().to, range.from) < 0) {
                        ranges.add(range);
                    } else if (order.compare(ranges.getLast().to, range.to) < 0) {
                        ranges.add(new Range(ranges.removeLast().from, range.to));
                    }
                });
    }

    static int compare(Column column, @Nullable Object a, @Nullable Object b) {
        return a == null || b == null ? Boolean.compare(a != null, b != null) : column.compare(a, b);
    }

    static KeySet all(Column column) {
        return between(column, START, END);
    }

    static KeySet only(Column column, @Nullable Object key) {
        return between(column, new Cut(key, Side.BELOW), new Cut(key, Side.ABOVE));
    }

    static KeySet above(Column column, @Nullable Object key) {
        return between(column, new Cut(key, Side.ABOVE), END);
    }

    static KeySet below(Column column, @Nullable Object key) {
        return between(column, START, new Cut(key, Side.BELOW));
    }

    private static KeySet between(Column column, Cut from, Cut to) {
        return new KeySet(column, Stream.of(new Range(from, to)));
    }

    static KeySet union(Column column, List<KeySet> sets) {
        return new KeySet(column, sets.stream().flatMap(set -> set.ranges.stream()));
    }

    KeySet not() {
        var gaps = new ArrayList<Range>();
        var from = START;
        for (var range : ranges) {
            gaps.add(new Range(from, range.from));
            from = range.to;
        }
        gaps.add(new Range(from, END));
        return new KeySet(column, gaps.stream());
    }

    KeySet and(KeySet other) {
        return union(column, List.of(not(), other.not())).not();
    }

    Column column() {
        return column;
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    boolean isAll() {
        return ranges.equals(List.of(new Range(START, END)));
    }

    /** Whether the set consists of single keys, under each of which an index is ordered by its next field. */
    boolean isDiscrete() {
        return ranges.stream().allMatch(this::isSingle);
    }

    private boolean isSingle(Range range) {
        return !range.to.equals(END) && compare(column, range.from.key, range.to.key) == 0;
    }

    /** Returns the range from the first key to the last. */
    KeySet span() {
        return between(column, ranges.getFirst().from, ranges.getLast().to);
    }

    /** How single keys are written in SQL. */
    enum Singles {
        EQUALITIES,
        /** PostgreSQL leaves a column out of ORDER BY if it equals a constant, and may then read another index. */
        LISTS_OF_ONE,
        ONE_LIST
    }

    /** Returns conditions that an index can seek to, of which each key in the set meets one. */
    List<Sql> conditions(Dialect dialect, Singles singles) {
        var name = Sql.of(column.comparable());
        var conditions = new ArrayList<Sql>();
        var listed = new ArrayList<Object>();
        for (var range : ranges) {
            if (range.from.equals(START)) {
                conditions.add(dialect.is(name, null, true));
            }
            if (!isSingle(range)) {
                conditions.add(bounds(dialect, name, range));
            } else if (!range.to.equals(ABOVE_NULL)) {
                var key = Objects.requireNonNull(range.from.key);
                switch (singles) {
                    case EQUALITIES -> conditions.add(dialect.compared(name, " = ", key));
                    case LISTS_OF_ONE -> conditions.add(dialect.in(name.text(), List.of(key)));
                    case ONE_LIST -> listed.add(key);
                }
            }
        }
        if (!listed.isEmpty()) {
            conditions.add(dialect.in(name.text(), listed));
        }
        return conditions;
    }

    private static Sql bounds(Dialect dialect, Sql name, Range range) {
        var bounds = new ArrayList<Sql>();
        if (range.from.key != null) {
            bounds.add(dialect.compared(name, range.from.side == Side.BELOW ? " >= " : " > ", range.from.key));
        }
        if (range.to.key != null) {
            bounds.add(dialect.compared(name, range.to.side == Side.BELOW ? " < " : " <= ", range.to.key));
        }
        return bounds.isEmpty() ? dialect.is(name, null, false) : Sql.join(" AND ", bounds);
    }
}
