package kontor.kernel.flow;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run's request for a permit.
 *
 * @param shard the run's shard
 * @param lane the run's group for fairness; a gate serves its lanes in rotation
 * @param item the run's message, if that is to be debounced or batched
 */
public record GateRequest(
        Stage stage,
        String run,
        int shard,
        String rule,
        String lane,
        int priority,
        @Nullable Item item) {
    /** A message without its data; {@code bytes} is the size that it adds to a batch. */
    public record Item(String source, String id, Instant accepted, long bytes) {}
}
