package kontor.kernel.backend;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The loop of a pass. {@code RetentionContract} tests which messages go. */
final class PruningTest {
    /** A backend whose even batches have one candidate, and which answers the first deletion when the test says so. */
    private static final class Messages implements OldMessages<Integer> {
        final CompletableFuture<Long> first = new CompletableFuture<>();
        int batches;
        int finished;

        @Override
        public CompletionStage<Batch<Integer>> next(int limit) {
            batches++;
            return completedStage(new Batch<>(batches % 2 == 0 ? List.of(batches) : List.of(), batches == 100_000));
        }

        @Override
        public CompletionStage<Long> delete(List<Integer> candidates) {
            return candidates.getFirst() == 2 ? first : completedStage(1L);
        }

        @Override
        public CompletionStage<?> finish() {
            return completedStage(++finished);
        }
    }

    private final Messages messages = new Messages();

    @Test
    void aPassOfAnyLengthWaitsForEachDeletionAndCountsThemAll() {
        var pass = Pruning.run(messages, () -> false).toCompletableFuture();
        assertThat(messages.batches).isEqualTo(2);

        messages.first.complete(1L);

        assertThat(pass).isCompletedWithValue(50_000L);
        assertThat(messages.finished).isEqualTo(1);
    }

    @Test
    void aWithdrawnPassEndsAndCountsWhatItHasDeleted() {
        messages.first.complete(1L);

        assertThat(Pruning.run(messages, () -> messages.batches == 7).toCompletableFuture())
                .isCompletedWithValue(3L);
        assertThat(messages.finished).isZero();
    }

    @Test
    void aFailedDeletionEndsThePass() {
        messages.first.completeExceptionally(new IllegalStateException("no disk"));

        assertThat(Pruning.run(messages, () -> false).toCompletableFuture()).isCompletedExceptionally();
        assertThat(messages.batches).isEqualTo(2);
        assertThat(messages.finished).isZero();
    }
}
