package kontor.store.cassandra.cql;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A range of values of a clustering column, which can be split to narrow a {@link Slice}. */
public sealed interface KeyRange {
    String column();

    /** Returns the range as CQL, to be appended to other conditions. */
    String condition();

    /** Returns the values for the condition's bind markers. */
    List<Object> values();

    /** Splits the range into narrower ones, in ascending order. Returns none if it cannot be split. */
    List<KeyRange> parts();

    default boolean isEmpty() {
        return false;
    }

    /** Returns a range of a {@code bigint} column, both ends included. */
    static KeyRange longs(String column, long from, long to) {
        return new Numbers(column, true, from, to);
    }

    /** Returns a range of an {@code int} column, both ends included. */
    static KeyRange ints(String column, int from, int to) {
        return new Numbers(column, false, from, to);
    }

    /** Returns all values of an {@code int} column whose values are assigned from 0 upwards. */
    static KeyRange counting(String column) {
        return ints(column, 0, Integer.MAX_VALUE);
    }

    /** Returns all values of a text column, which must be the last column of the key. */
    static KeyRange texts(String column) {
        return new Texts(column, "", null, true);
    }

    /** Integers, both ends included. */
    record Numbers(String column, boolean bigint, long from, long to) implements KeyRange {
        // An aborted read costs as much as hundreds of empty ones, so splitting in halves would be slower.
        private static final int PARTS = 16;
        // In a range without an upper bound, the rows are near the lower bound.
        private static final int OPEN_WIDTH = 1 << 16;

        @Override
        public boolean isEmpty() {
            return from > to;
        }

        @Override
        public String condition() {
            return " AND " + column + (from == to ? " = ?" : " >= ? AND " + column + " <= ?");
        }

        @Override
        public List<Object> values() {
            return from == to ? List.of(value(from)) : List.of(value(from), value(to));
        }

        private Object value(long number) {
            if (bigint) {
                return number;
            }
            return (int) number;
        }

        @Override
        public List<KeyRange> parts() {
            if (from >= to) {
                return List.of();
            }
            long even = (to - from) / PARTS + 1;
            long width = to == Integer.MAX_VALUE ? Math.min(even, OPEN_WIDTH) : even;
            var parts = new ArrayList<KeyRange>();
            long start = from;
            if (from == 0) {
                // Timers that share an instant are mostly due at a whole second: this finds them in one split, not
                // eight.
                parts.add(new Numbers(column, bigint, 0, 0));
                start = 1;
            }
            while (parts.size() < PARTS - 1 && to - start >= width) {
                parts.add(new Numbers(column, bigint, start, start + width - 1));
                start += width;
            }
            parts.add(new Numbers(column, bigint, start, to));
            return parts;
        }
    }

    /** A few known texts, in ascending order. */
    record Words(String column, List<String> words) implements KeyRange {
        @Override
        public String condition() {
            return " AND " + column + " IN ?";
        }

        @Override
        public List<Object> values() {
            return List.of(words);
        }

        @Override
        public List<KeyRange> parts() {
            return words.size() == 1
                    ? List.of()
                    : words.stream()
                            .<KeyRange>map(word -> new Words(column, List.of(word)))
                            .toList();
        }
    }

    /**
     * Texts, split by their next character if that is printable ASCII, as it is in all ids that Kontor generates.
     *
     * @param before the exclusive upper bound, or null for none
     * @param prefix whether these are the texts that begin with {@code from}
     */
    record Texts(String column, String from, @Nullable String before, boolean prefix) implements KeyRange {
        @Override
        public String condition() {
            return " AND " + column + " >= ?" + (before == null ? "" : " AND " + column + " < ?");
        }

        @Override
        public List<Object> values() {
            return before == null ? List.of(from) : List.of(from, before);
        }

        @Override
        public List<KeyRange> parts() {
            if (!prefix) {
                return List.of();
            }
            var parts = new ArrayList<KeyRange>();
            parts.add(new Texts(column, from, from + ' ', false));
            for (char next = ' '; next <= '~'; next++) {
                parts.add(new Texts(column, from + next, from + (char) (next + 1), true));
            }
            parts.add(new Texts(column, from + (char) ('~' + 1), before, false));
            return parts;
        }
    }
}
