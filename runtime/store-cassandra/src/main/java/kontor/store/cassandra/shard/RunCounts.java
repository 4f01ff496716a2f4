package kontor.store.cassandra.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Objects;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;

/**
 * The number of a rule's runs in each state, in one shard. The shard's owner maintains the counts; they are never
 * recomputed.
 */
public final class RunCounts {
    private final long[] counts = new long[RunState.values().length];

    /** Decodes stored counts. */
    public static RunCounts of(byte[] body) {
        var read = new RunCounts();
        if (body.length > 0) {
            var stored = (ObjectNode) Json.parseOwn(ShardTables.text(body));
            for (var state : RunState.values()) {
                read.counts[state.ordinal()] = stored.path(state.word()).asLong();
            }
        }
        return read;
    }

    /** Changes the count of a state. */
    void add(RunState state, long change) {
        counts[state.ordinal()] = Math.max(0, counts[state.ordinal()] + change);
    }

    public long in(RunState state) {
        return counts[state.ordinal()];
    }

    /** Returns the number of runs that have not ended. */
    long open() {
        return Arrays.stream(RunState.values())
                .filter(state -> !state.ended())
                .mapToLong(this::in)
                .sum();
    }

    boolean isEmpty() {
        return Arrays.stream(counts).allMatch(count -> count == 0);
    }

    /** Encodes the counts that are not zero. */
    byte[] body() {
        var stored = Json.object();
        for (var state : RunState.values()) {
            if (in(state) > 0) {
                stored.put(state.word(), in(state));
            }
        }
        return ShardTables.utf8(Objects.requireNonNull(Json.text(stored), "a text"));
    }
}
