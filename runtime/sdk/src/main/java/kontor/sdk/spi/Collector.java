package kontor.sdk.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kontor.sdk.Rule;

/** Collects the rules that are created while a business is constructed, to detect any that no field holds. */
public final class Collector {
    private static final ScopedValue<List<Rule>> MADE = ScopedValue.newInstance();

    private Collector() {}

    /** A constructed value, and the rules that were created during its construction, in order. */
    public record Collected<T>(T value, List<Rule> made) {}

    /** Constructs a value and collects the rules that are created in the process. */
    public static <T> Collected<T> collecting(Supplier<T> construct) {
        var made = new ArrayList<Rule>();
        var value = ScopedValue.where(MADE, made).call(construct::get);
        return new Collected<>(value, List.copyOf(made));
    }

    /** Called by {@code on} and {@code every}. */
    public static <R extends Rule> R made(R rule) {
        if (MADE.isBound()) {
            MADE.get().add(rule);
        }
        return rule;
    }
}
