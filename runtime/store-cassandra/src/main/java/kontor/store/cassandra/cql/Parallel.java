package kontor.store.cassandra.cql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs many asynchronous requests, with a limit on how many are in progress. */
public final class Parallel {
    private static final int CONCURRENCY = 64;

    private Parallel() {}

    /** Returns the results of all stages, in their order. Fails if any stage fails. */
    public static <T> CompletionStage<List<T>> all(Collection<? extends CompletionStage<T>> stages) {
        var futures = stages.stream().map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(_ -> {
                    var results = new ArrayList<T>(futures.size());
                    futures.forEach(future -> results.add(future.join()));
                    return results;
                });
    }

    /** Sends a request for each item, and returns the results in the items' order. Fails if any request fails. */
    public static <T, R> CompletionStage<List<R>> all(Collection<T> items, Function<T, CompletionStage<R>> request) {
        var list = List.copyOf(items);
        @SuppressWarnings("unchecked")
        var results = (R[]) new Object[list.size()];
        var indexes = IntStream.range(0, list.size()).boxed().toList();
        return each(
                        indexes,
                        CONCURRENCY,
                        index -> request.apply(list.get(index)).thenAccept(result -> results[index] = result))
                .thenApply(_ -> new ArrayList<>(Arrays.asList(results)));
    }

    /** Runs an action for each item, at most {@code concurrency} at once. Fails if any action fails. */
    public static <T> CompletionStage<Void> each(
            Collection<T> items, int concurrency, Function<? super T, ? extends CompletionStage<?>> action) {
        var rest = List.copyOf(items).iterator();
        var workers = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i < Math.min(concurrency, items.size()); i++) {
            workers.add(worker(rest, action).toCompletableFuture());
        }
        return CompletableFuture.allOf(workers.toArray(CompletableFuture[]::new));
    }

    private static <T> CompletionStage<Void> worker(
            Iterator<T> rest, Function<? super T, ? extends CompletionStage<?>> action) {
        while (true) {
            T item;
            synchronized (rest) {
                if (!rest.hasNext()) {
                    return CompletableFuture.completedStage(null);
                }
                item = rest.next();
            }
            CompletableFuture<?> done = action.apply(item).toCompletableFuture();
            // Stages that are already complete must not deepen the stack.
            if (!done.isDone() || done.isCompletedExceptionally()) {
                return done.thenCompose(_ -> worker(rest, action));
            }
        }
    }

    /** Splits the items into lists of at most {@code size}. */
    public static <T> List<List<T>> chunks(Collection<T> items, int size) {
        var all = List.copyOf(items);
        var chunks = new ArrayList<List<T>>();
        for (int i = 0; i < all.size(); i += size) {
            chunks.add(all.subList(i, Math.min(all.size(), i + size)));
        }
        return chunks;
    }
}
