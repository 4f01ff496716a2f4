package kontor.store.cassandra;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the writes in progress. */
final class PendingWrites {
    private final Set<CompletableFuture<?>> writes = ConcurrentHashMap.newKeySet();

    /** Tracks a write until it ends, and returns it. */
    <T> CompletionStage<T> add(CompletionStage<T> write) {
        var future = write.toCompletableFuture();
        writes.add(future);
        future.whenComplete((_, _) -> writes.remove(future));
        return write;
    }

    /** Completes when all writes that are now in progress have succeeded or failed. */
    CompletionStage<Void> settled() {
        return CompletableFuture.allOf(
                writes.stream().map(write -> write.handle((_, _) -> null)).toArray(CompletableFuture[]::new));
    }
}
