package kontor.pekko.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Queues by key that are worked off a batch at a time: whatever arrives during one batch is the next. */
public final class Batches<K, T> {
    private final ConcurrentHashMap<K, Collection<T>> queued = new ConcurrentHashMap<>();
    private final Supplier<Collection<T>> empty;

    public Batches(Supplier<Collection<T>> empty) {
        this.empty = empty;
    }

    /** Adds an item to a queue. Returns true if the queue was idle, in which case the caller must drain it. */
    public boolean add(K key, T item) {
        var first = new boolean[1];
        queued.compute(key, (_, before) -> {
            first[0] = before == null;
            var items = before == null ? empty.get() : before;
            items.add(item);
            return items;
        });
        return first[0];
    }

    /** Removes and returns the items of a queue. An empty result makes the queue idle again. */
    public List<T> take(K key) {
        var taken = new ArrayList<T>();
        queued.computeIfPresent(key, (_, items) -> {
            taken.addAll(items);
            return items.isEmpty() ? null : empty.get();
        });
        return taken;
    }
}
