package kontor.store.cassandra;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Writes that are under way. */
final class PendingWrites {
    private final Set<CompletableFuture<?>> writes = ConcurrentHashMap.newKeySet();

    /** Knows of a write until it ends. */
    <T> CompletionStage<T> add(CompletionStage<T> write) {
        var future = write.toCompletableFuture();
        writes.add(future);
        future.whenComplete((_, _) -> writes.remove(future));
        return write;
    }

    /** Completes when all that are under way now have ended, well or not. */
    CompletionStage<Void> settled() {
        return CompletableFuture.allOf(
                writes.stream().map(write -> write.handle((_, _) -> null)).toArray(CompletableFuture[]::new));
    }
}
