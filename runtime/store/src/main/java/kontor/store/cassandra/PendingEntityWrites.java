package kontor.store.cassandra;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The writes of entities that are under way: what follows the last one of an entity waits for it. */
final class PendingEntityWrites {
    private final Map<Key, CompletableFuture<?>> writes = new ConcurrentHashMap<>();

    private record Key(String noun, String id) {}

    /** Knows of a write until it ends; answers it. */
    <T> CompletionStage<T> add(String noun, String id, CompletionStage<T> write) {
        var key = new Key(noun, id);
        var future = write.toCompletableFuture();
        writes.put(key, future);
        future.whenComplete((_, _) -> writes.remove(key, future));
        return write;
    }

    /** Completes when the entity's writes that are under way now have ended, well or not: they end in their order. */
    CompletionStage<Void> settled(String noun, String id) {
        var last = writes.get(new Key(noun, id));
        return last == null ? CompletableFuture.completedStage(null) : last.handle((_, _) -> (Void) null);
    }
}
