package kontor.kernel.backend;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** Deletes old messages with their runs, in small batches, so that other writes are not held up. */
public final class Pruning<M> {
    private static final int BATCH = 500;

    private final OldMessages<M> messages;
    private final BooleanSupplier isWithdrawn;
    private long deleted;

    /** The part of a run that decides how long it is retained. */
    public record RunEnd(
            RunState state, Instant started, @Nullable Instant ended) {
        public RunEnd(RunRecord run) {
            this(run.state(), run.startedAt(), run.endedAt());
        }
    }

    private Pruning(OldMessages<M> messages, BooleanSupplier isWithdrawn) {
        this.messages = messages;
        this.isWithdrawn = isWithdrawn;
    }

    /** Whether a message that was accepted before an instant may go: it waits for no runs, and those that it has are over. */
    public static boolean allows(boolean pending, List<RunEnd> runs, Instant before) {
        return !pending
                && runs.stream().allMatch(run -> Retention.isOver(run.state(), run.started(), run.ended(), before));
    }

    /** Makes a pass until its end or its withdrawal, and returns the number of deleted messages. */
    static <M> CompletionStage<Long> run(OldMessages<M> messages, BooleanSupplier isWithdrawn) {
        var pass = new Pruning<>(messages, isWithdrawn);
        return Parallel.repeat(pass::batch).thenCompose(_ -> pass.finish());
    }

    private CompletionStage<Long> finish() {
        return isWithdrawn.getAsBoolean()
                ? CompletableFuture.completedStage(deleted)
                : messages.finish().thenApply(_ -> deleted);
    }

    /** Prunes the next batch, and returns whether another follows. */
    private CompletionStage<Boolean> batch() {
        return messages.next(BATCH)
                .thenCompose(batch -> delete(batch.candidates()).thenApply(count -> {
                    deleted += count;
                    return !batch.last() && !isWithdrawn.getAsBoolean();
                }));
    }

    private CompletionStage<Long> delete(List<M> candidates) {
        return candidates.isEmpty() ? CompletableFuture.completedStage(0L) : messages.delete(candidates);
    }
}
