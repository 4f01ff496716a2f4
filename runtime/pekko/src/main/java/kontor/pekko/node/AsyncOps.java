package kontor.pekko.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Operations that {@link CompletionStage} lacks. */
public final class AsyncOps {
    private AsyncOps() {}

    /** Starts an action for each item, and collects the results in order. */
    public static <A, B> CompletionStage<List<B>> each(List<A> items, Function<A, CompletionStage<B>> action) {
        if (items.size() == 1) {
            return action.apply(items.getFirst()).thenApply(List::of);
        }
        var stages = items.stream()
                .map(action)
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(stages.toArray(CompletableFuture[]::new))
                .thenApply(_ -> stages.stream().map(CompletableFuture::join).toList());
    }

    /** Starts an action after a pause. */
    public static <T> CompletionStage<T> later(Duration pause, Supplier<CompletionStage<T>> action) {
        return CompletableFuture.supplyAsync(
                        action, CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS))
                .thenCompose(stage -> stage);
    }
}
