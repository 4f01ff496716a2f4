package kontor.harness.workload;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The values with which counters have acknowledged their increments. A total cannot show a few lost increments, because as many
 * unacknowledged ones may have arrived. The values can: after a loss a counter repeats one, or stays below it.
 */
final class Acknowledgements {
    private final Map<String, BitSet> values = new HashMap<>();
    private long repeated;

    void add(String counter, int value) {
        var seen = values.computeIfAbsent(counter, _ -> new BitSet());
        repeated += seen.get(value) ? 1 : 0;
        seen.set(value);
    }

    /** How many acknowledged increments were lost, given the counters as they are stored. */
    long lost(Map<String, Long> stored) {
        return repeated
                + values.entrySet().stream()
                        .mapToLong(counter -> counter.getValue().stream()
                                .filter(value -> value > stored.getOrDefault(counter.getKey(), 0L))
                                .count())
                        .sum();
    }
}
