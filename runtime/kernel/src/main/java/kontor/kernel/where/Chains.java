package kontor.kernel.where;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition;

/** Flattens the conditions that a loop of {@code or} or {@code and} builds, one level deeper for each term. */
final class Chains {
    /** Each level is two of JSON, of which a step takes 128. */
    static final int MAX_DEPTH = 56;

    private Chains() {}

    /** Returns a condition of at most {@link #MAX_DEPTH} levels. One that has no more keeps the form that steps record. */
    static <E> Condition<E> shallow(Condition<E> condition) {
        return isDeeperThan(MAX_DEPTH, condition) ? flat(condition, 0) : condition;
    }

    private static boolean isDeeperThan(int levels, Condition<?> condition) {
        for (var part : parts(condition)) {
            if (levels == 0 || isDeeperThan(levels - 1, part)) {
                return true;
            }
        }
        return false;
    }

    private static <E> Condition<E> flat(Condition<E> condition, int depth) {
        if (depth > MAX_DEPTH) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "the condition alternates between and, or and negated more than " + MAX_DEPTH
                            + " times; compare a field with a list of values, or split the query");
        }
        return switch (condition) {
            case Condition.Compare<E> compare -> compare;
            case Condition.Not<E>(var not) -> new Condition.Not<>(flat(not, depth + 1));
            case Condition.All<E> all -> new Condition.All<>(terms(all, depth));
            case Condition.Any<E> any -> new Condition.Any<>(terms(any, depth));
        };
    }

    private static <E> List<Condition<E>> terms(Condition<E> chain, int depth) {
        var terms = new ArrayList<Condition<E>>();
        var left = new ArrayDeque<>(parts(chain));
        while (!left.isEmpty()) {
            var next = left.pop();
            if (next.getClass() == chain.getClass()) {
                parts(next).reversed().forEach(left::push);
            } else {
                terms.add(flat(next, depth + 1));
            }
        }
        return terms;
    }

    private static <E> List<Condition<E>> parts(Condition<E> condition) {
        return switch (condition) {
            case Condition.Compare<E> _ -> List.of();
            case Condition.Not<E>(var not) -> List.of(not);
            case Condition.All<E>(var all) -> all;
            case Condition.Any<E>(var any) -> any;
        };
    }
}
