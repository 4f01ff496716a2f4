package kontor.store.cassandra.cql;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Reads the items that a list names, a batch at a time, so that no more are in memory than are likely to be taken. */
public final class Batches {
    private Batches() {}

    /** Passes the items of these keys to a taker, in order and without those that have gone. Returns whether it took them all. */
    public static <K, T> CompletionStage<Boolean> fetch(
            List<K> keys,
            IntSupplier size,
            Function<List<K>, CompletionStage<List<Optional<T>>>> read,
            BiPredicate<K, T> taker) {
        if (keys.isEmpty()) {
            return CompletableFuture.completedStage(true);
        }
        int count = Math.min(keys.size(), size.getAsInt());
        return read.apply(keys.subList(0, count)).thenCompose(items -> {
            for (int i = 0; i < count; i++) {
                if (items.get(i).isPresent()
                        && !taker.test(keys.get(i), items.get(i).get())) {
                    return CompletableFuture.completedStage(false);
                }
            }
            return fetch(keys.subList(count, keys.size()), size, read, taker);
        });
    }
}
