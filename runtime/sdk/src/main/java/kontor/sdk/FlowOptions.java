package kontor.sdk;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Lambdas.PriorityFunction;
import kontor.sdk.words.Awaitable;
import org.jspecify.annotations.Nullable;

/**
 * The flow control options of a rule, as its author declared them. The node validates them when it loads the business.
 */
public final class FlowOptions<P> {
    private final List<Option<P>> options = new ArrayList<>();
    private @Nullable Exclusive<P> exclusive;
    private @Nullable PriorityFunction<P> priority;
    private @Nullable String group;
    private @Nullable String turnGroup;
    private boolean joinsOpenRun;
    private final List<Awaitable<?>> cancellations = new ArrayList<>();

    FlowOptions() {}

    /** An option that may have a key. */
    public sealed interface Option<P> {
        /** Returns the key function, or null if the author gave none. */
        @Nullable
        KeyFunction<P> key();
    }

    /** Limits the number of runs that execute at the same time. */
    public record Concurrency<P>(int runs, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** Limits the number of attempts that start in a period. */
    public record Throttle<P>(Rate rate, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** Runs the rule only for the last message before a quiet period. */
    public record Debounce<P>(
            Duration quiet,
            @Nullable Duration atMost,
            @Nullable KeyFunction<P> key) implements Option<P> {}

    /** Passes several messages to one run. */
    public record Batch<P>(
            int size, Duration atMost, @Nullable KeyFunction<P> key) implements Option<P> {}

    /** Lets a run keep its turn until it has ended. */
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

    /** Returns the options in the order in which they were declared. */
    public List<Option<P>> options() {
        return List.copyOf(options);
    }

    public @Nullable Exclusive<P> exclusive() {
        return exclusive;
    }

    public @Nullable PriorityFunction<P> priority() {
        return priority;
    }

    /** Returns the name under which several rules share their limits, or null if there is none. */
    public @Nullable String group() {
        return group;
    }

    void setTurnGroup(String value) {
        turnGroup = value;
    }

    void joinOpenRun() {
        joinsOpenRun = true;
    }

    void cancelOn(Awaitable<?> event) {
        cancellations.add(event);
    }

    /** Returns the name under which several rules are exclusive together, or null if there is none. */
    public @Nullable String turnGroup() {
        return turnGroup;
    }

    /** Returns whether an event that the subject's open run receives starts no other. */
    public boolean joinsOpenRun() {
        return joinsOpenRun;
    }

    /** Returns the messages that cancel the open runs of their subject. */
    public List<Awaitable<?>> cancellations() {
        return List.copyOf(cancellations);
    }
}
