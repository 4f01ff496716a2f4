package kontor.kernel.backend;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One pass of {@link Pruning} over the messages that were accepted before an instant. Each call follows the completion of the previous one.
 *
 * @param <M> the backend's key of a message
 */
public interface OldMessages<M> {
    /** Some candidates, maybe none, and whether the pass ends with them. */
    record Batch<M>(List<M> candidates, boolean last) {}

    /** Scans up to {@code limit} further messages. It may leave out those that it knows to stay. */
    CompletionStage<Batch<M>> next(int limit);

    /**
     * Deletes the candidates that {@link Pruning#allows}, with their runs and steps, and returns their number. It asks within the write that
     * deletes them: a run may have been retried since the scan.
     */
    CompletionStage<Long> delete(List<M> candidates);

    /** Tidies up after the last batch. */
    default CompletionStage<?> finish() {
        return CompletableFuture.completedStage(true);
    }
}
