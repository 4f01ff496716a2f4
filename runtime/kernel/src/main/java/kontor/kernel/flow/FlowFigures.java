package kontor.kernel.flow;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs that flow control holds back, in one shard or in several.
 *
 * @param queues at the gates that these shards own
 * @param rules of the runs that these shards own; a rule may appear several times
 * @param complete false if a shard did not answer
 */
public record FlowFigures(List<Queue> queues, List<RuleCount> rules, boolean complete) {
    /** No run waits. */
    public static final FlowFigures NONE = new FlowFigures(List.of(), List.of(), true);

    /** The placeholder for the metrics of a shard that did not answer. */
    public static final FlowFigures UNKNOWN = new FlowFigures(List.of(), List.of(), false);

    private static final int MAX_KEYS = 5;

    /** The number of a rule's runs that wait at a gate. */
    public record RuleCount(String rule, long queued) {}

    /** The number of runs that wait at the gate of one key. */
    public record KeyCount(String key, long queued) {}

    /**
     * Where one run waits.
     *
     * @param gate null if it waits at none
     * @param hold null if nothing holds it, or its node does not say. Internal to the runtime
     */
    public record Place(@Nullable GateId gate, @Nullable Hold hold) {
        /** Creates a place without its hold. */
        public Place(@Nullable GateId gate) {
            this(gate, null);
        }
    }

    /** The gates of one limit or turn, over all its keys; {@code longest} names the keys with the most runs. */
    public record Queue(String scope, String name, long queued, long permitsInUse, List<KeyCount> longest) {
        static Queue of(GateId gate, long queued, long permitsInUse) {
            var keys = queued == 0 || gate.key().isEmpty()
                    ? List.<KeyCount>of()
                    : List.of(new KeyCount(gate.key(), queued));
            return new Queue(gate.scope(), gate.name(), queued, permitsInUse, keys);
        }

        static List<Queue> sum(Stream<Queue> queues) {
            var sums = new LinkedHashMap<List<String>, Queue>();
            queues.forEach(queue -> sums.merge(List.of(queue.scope, queue.name), queue, Queue::plus));
            return List.copyOf(sums.values());
        }

        private Queue plus(Queue other) {
            var keys = Stream.concat(longest.stream(), other.longest.stream())
                    .sorted(Comparator.comparingLong(KeyCount::queued)
                            .reversed()
                            .thenComparing(KeyCount::key))
                    .limit(MAX_KEYS)
                    .toList();
            return new Queue(scope, name, queued + other.queued, permitsInUse + other.permitsInUse, keys);
        }
    }

    public static FlowFigures sum(Collection<FlowFigures> shards) {
        return new FlowFigures(
                Queue.sum(shards.stream().flatMap(shard -> shard.queues.stream())),
                shards.stream().flatMap(shard -> shard.rules.stream()).toList(),
                shards.stream().allMatch(FlowFigures::complete));
    }

    /** The queue of a limit or turn; an empty one if no gate of it exists. */
    public Queue queue(String scope, String name) {
        return queues.stream()
                .filter(queue -> queue.scope.equals(scope) && queue.name.equals(name))
                .findFirst()
                .orElse(new Queue(scope, name, 0, 0, List.of()));
    }

    /** Returns how many runs are waiting for the rule that has or had these names. */
    public long queued(List<String> names) {
        return rules.stream()
                .filter(one -> names.contains(one.rule))
                .mapToLong(RuleCount::queued)
                .sum();
    }
}
