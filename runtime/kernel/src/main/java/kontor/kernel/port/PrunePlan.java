package kontor.kernel.port;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/** What a pass of pruning must spare, because runs other than a message's own still need it. The defaults spare nothing. */
@ApiStatus.Internal
@FunctionalInterface
public interface PrunePlan {
    /** A message that a store offers for deletion. */
    record Old(String type, String source, String id, Instant accepted) {}

    /** Only messages that arrived, and whose runs ended, before this time may go. */
    Instant before();

    /** The types whose messages stay from an earlier time on. A store does not read those messages in each pass. */
    default Map<String, Instant> held() {
        return Map.of();
    }

    /** Returns the time from which the messages of a type stay. */
    default Instant cutoff(String type) {
        return held().getOrDefault(type, before());
    }

    /** Returns those candidates that the store may delete. */
    default <M> CompletionStage<List<M>> approve(Map<M, Old> candidates) {
        return CompletableFuture.completedStage(List.copyOf(candidates.keySet()));
    }

    /** Whether the plan will approve nothing more, so that the pass can end. */
    default boolean isWithdrawn() {
        return false;
    }

    /** Returns the time before which a store that offers no candidates may delete messages of all types. */
    default CompletionStage<Instant> approveAll() {
        return CompletableFuture.completedStage(before());
    }
}
