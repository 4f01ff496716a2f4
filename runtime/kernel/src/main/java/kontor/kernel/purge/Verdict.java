package kontor.kernel.purge;

import java.util.function.Function;
import kontor.kernel.where.Filter;

/** Whether an entity meets a condition, in a logic of three values. */
enum Verdict {
    DIFFERS,
    /** It depends on a value that a deleted entity has never had, and that cannot be computed. */
    UNDECIDED,
    MATCHES;

    static Verdict of(boolean matches) {
        return matches ? MATCHES : DIFFERS;
    }

    /** Combines the verdicts on the comparisons of a condition. */
    static Verdict of(Filter filter, Function<Filter.Compare, Verdict> test) {
        return switch (filter) {
            case Filter.All(var all) -> all.stream().map(one -> of(one, test)).reduce(MATCHES, Verdict::and);
            case Filter.Any(var any) -> any.stream().map(one -> of(one, test)).reduce(DIFFERS, Verdict::or);
            case Filter.Not(var not) -> of(not, test).negated();
            case Filter.Compare one -> test.apply(one);
        };
    }

    Verdict and(Verdict other) {
        return compareTo(other) <= 0 ? this : other;
    }

    Verdict or(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }

    Verdict negated() {
        return this == UNDECIDED ? this : of(this == DIFFERS);
    }
}
