package kontor.kernel.port;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/** The part of the {@link Store} for long-running background work. */
public interface Maintenance {
    /**
     * Deletes the messages that arrived, and whose runs ended, before an instant, along with those runs. Returns the
     * number of messages. Failed runs are retained longer: see {@link kontor.kernel.run.Retention}.
     */
    CompletionStage<Long> prune(Instant before);

    /** Like {@link #prune(Instant)}, but spares what a plan says. The default stops at the oldest message that any run needs. */
    @ApiStatus.Internal
    default CompletionStage<Long> prune(PrunePlan plan) {
        return plan.approveAll().thenCompose(this::prune);
    }

    /** Returns how far messages have been deleted. */
    @ApiStatus.Internal
    default CompletionStage<Pruned> pruned() {
        return CompletableFuture.completedStage(Pruned.NONE);
    }

    /** Changes that record durably, and returns it. The change may be applied more than once. Blocks. */
    @ApiStatus.Internal
    default Pruned recordPruned(UnaryOperator<Pruned> change) {
        return change.apply(Pruned.NONE);
    }

    /** Returns how far the waits for a type have been searched. A backup or a move need not carry that. */
    @ApiStatus.Internal
    default CompletionStage<SearchMark> searchMark(String key) {
        return CompletableFuture.completedStage(SearchMark.NONE);
    }

    /** Replaces that mark. */
    @ApiStatus.Internal
    default CompletionStage<Void> putSearchMark(String key, SearchMark mark) {
        return CompletableFuture.allOf();
    }

    /** Returns since when a type with these names has been logged without a break, or all types if none is given; empty if it always is. Blocks. */
    @ApiStatus.Internal
    default Optional<Instant> loggedSince(List<String> names) {
        return Optional.empty();
    }

    /** Rebuilds a noun's rows from its events, and returns the number of rows. Reports progress in rows. */
    CompletionStage<Long> rebuild(String noun, java.util.function.LongConsumer progress);

    /** Writes a consistent copy of the whole store to a new file while the node keeps running. */
    CompletionStage<Void> backup(String file);
}
