package kontor.kernel.flow;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import kontor.kernel.message.Message;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The flow control of a rule.
 *
 * @param limits in the order in which a run passes them
 * @param collect how messages are combined before one of their runs executes
 * @param exclusive whether a run keeps its turn until it has ended
 * @param turnKey the key by which messages are combined and runs take turns; null for the default
 * @param priority higher ones pass a limit first
 * @param group the name under which several rules share their limits
 * @param openRuns how other rules and later messages affect its open runs. Internal to the runtime
 */
public record FlowControl(
        List<Limit> limits,
        @Nullable Collect collect,
        boolean exclusive,
        @Nullable Function<Message, String> turnKey,
        @Nullable ToIntFunction<Message> priority,
        @Nullable String group,
        OpenRuns openRuns) {
    /** No flow control: runs execute as they arrive. */
    public static final FlowControl NONE = new FlowControl(List.of(), null, false, null, null, null);

    /** Creates options under which nothing affects an open run. */
    public FlowControl(
            List<Limit> limits,
            @Nullable Collect collect,
            boolean exclusive,
            @Nullable Function<Message, String> turnKey,
            @Nullable ToIntFunction<Message> priority,
            @Nullable String group) {
        this(limits, collect, exclusive, turnKey, priority, group, new OpenRuns(null, false, List.of()));
    }

    /**
     * What affects the open runs of a rule.
     *
     * @param turnGroup the name under which several rules are exclusive together
     * @param areJoined whether the run of an event that the open run receives completes without executing
     * @param cancelledBy the types of the messages that cancel those of their subject
     */
    @ApiStatus.Internal
    public record OpenRuns(@Nullable String turnGroup, boolean areJoined, List<String> cancelledBy) {}

    /**
     * A concurrency limit or a throttle.
     *
     * @param name unique in its rule, and the same after its numbers were changed
     * @param permits how many runs may hold a permit at a time
     * @param period for a throttle, how long after a start its permit returns
     * @param key null for one limit over all messages
     */
    public record Limit(
            String name,
            int permits,
            @Nullable Duration period,
            @Nullable Function<Message, String> key) {}

    /** Several messages lead to one run. */
    public sealed interface Collect {}

    /** The newest message runs after {@code quiet} without a newer one, or {@code atMost} after the first. */
    public record Debounce(Duration quiet, @Nullable Duration atMost) implements Collect {}

    /** The oldest message runs for all, when there are {@code size}, or {@code atMost} after it came. */
    public record Batch(int size, Duration atMost) implements Collect {}

    /** Whether runs have to pass gates. */
    public boolean hasGates() {
        return exclusive || collect != null || !limits.isEmpty();
    }

    /** Whether the number of runs that execute at a time is limited. */
    public boolean limitsConcurrency() {
        return hasGates() && (exclusive || limits.stream().anyMatch(limit -> limit.period() == null));
    }

    /** Returns the limit with this name; null if there is none. */
    public @Nullable Limit limit(String name) {
        for (var limit : limits) {
            if (limit.name().equals(name)) {
                return limit;
            }
        }
        return null;
    }
}
