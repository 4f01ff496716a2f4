package kontor.kernel.backend;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Runs many asynchronous requests, with a limit on how many are in progress. */
public final class Parallel {
    /** The number of entities that long work reads at once. */
    public static final int PAGE = 500;

    /** The concurrency of long work, which leaves the store to the business. */
    public static final int GENTLY = 8;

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
        return all(items, CONCURRENCY, request);
    }

    /** Like {@link #all(Collection, Function)}, with at most {@code concurrency} requests at once. */
    public static <T, R> CompletionStage<List<R>> all(
            Collection<T> items, int concurrency, Function<T, CompletionStage<R>> request) {
        var list = List.copyOf(items);
        @SuppressWarnings("unchecked")
        var results = (R[]) new Object[list.size()];
        var indexes = IntStream.range(0, list.size()).boxed().toList();
        return each(
                        indexes,
                        concurrency,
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

    /** Repeats a step for as long as it gives true. */
    static CompletionStage<Void> repeat(Supplier<CompletionStage<Boolean>> step) {
        var done = step.get().toCompletableFuture();
        // Stages that are already complete must not deepen the stack.
        while (done.state() == Future.State.SUCCESS && done.join()) {
            done = step.get().toCompletableFuture();
        }
        return done.thenCompose(more -> more ? repeat(step) : CompletableFuture.allOf());
    }

    /** Reads pages of ids, each after the last id of the one before, and works on one at a time, until one is empty. */
    static CompletionStage<Void> pages(
            Function<@Nullable String, CompletionStage<List<String>>> read,
            Function<List<String>, CompletionStage<?>> work) {
        var last = new AtomicReference<@Nullable String>();
        return repeat(() -> read.apply(last.get()).thenCompose(ids -> {
            if (ids.isEmpty()) {
                return CompletableFuture.completedStage(false);
            }
            last.set(ids.getLast());
            return work.apply(ids).thenApply(_ -> true);
        }));
    }

    /** Makes a request, and returns a failed stage if it throws a refusal. */
    public static <T> CompletionStage<T> catching(Supplier<CompletionStage<T>> request) {
        try {
            return request.get();
        } catch (KontorException e) {
            return CompletableFuture.failedFuture(e);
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
