package kontor.sdk;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Lambdas.PriorityFunction;
import org.jspecify.annotations.Nullable;

/** The flow control of a rule, as its author wrote it. The node checks it when it loads the business. */
public final class FlowOptions<P> {
    private final List<Option<P>> options = new ArrayList<>();
    private @Nullable Exclusive<P> exclusive;
    private @Nullable PriorityFunction<P> priority;
    private @Nullable String group;

    FlowOptions() {}

    /** An option that may have a key. */
    public sealed interface Option<P> {
        /** Null where the author gave none. */
        @Nullable
        KeyFunction<P> key();
    }

    /** At most so many runs execute at a time. */
    public record Concurrency<P>(int runs, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** At most so many attempts start in a period. */
    public record Throttle<P>(Rate rate, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** Only the last message before a pause runs. */
    public record Debounce<P>(
            Duration quiet,
            @Nullable Duration atMost,
            @Nullable KeyFunction<P> key) implements Option<P> {}

    /** One run takes several messages. */
    public record Batch<P>(
            int size, Duration atMost, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** A run keeps its turn until it has ended. */
    public record Exclusive<P>(@Nullable KeyFunction<P> key) {}

    void add(Option<P> option) {
        options.add(option);
    }

    void setExclusive(@Nullable Exclusive<P> value) {
        exclusive = value;
    }

    void setPriority(PriorityFunction<P> value) {
        priority = value;
    }

    void setGroup(String value) {
        group = value;
    }

    /** In the order in which they were written. */
    public List<Option<P>> options() {
        return List.copyOf(options);
    }

    public @Nullable Exclusive<P> exclusive() {
        return exclusive;
    }

    public @Nullable PriorityFunction<P> priority() {
        return priority;
    }

    /** The name under which several rules share their limits. */
    public @Nullable String group() {
        return group;
    }
}
