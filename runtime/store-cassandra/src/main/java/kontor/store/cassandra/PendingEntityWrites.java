package kontor.store.cassandra;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the last write in progress of each entity, so that work that must follow it can wait for it. */
final class PendingEntityWrites {
    private final Map<Key, CompletableFuture<?>> writes = new ConcurrentHashMap<>();

    private record Key(String noun, String id) {}

    /** Tracks a write until it ends, and returns it. */
    <T> CompletionStage<T> add(String noun, String id, CompletionStage<T> write) {
        var key = new Key(noun, id);
        var future = write.toCompletableFuture();
        writes.put(key, future);
        future.whenComplete((_, _) -> writes.remove(key, future));
        return write;
    }

    /** Completes when the entity's writes that are now in progress have succeeded or failed. They end in order. */
    CompletionStage<Void> settled(String noun, String id) {
        var last = writes.get(new Key(noun, id));
        return last == null ? CompletableFuture.completedStage(null) : last.handle((_, _) -> (Void) null);
    }
}
