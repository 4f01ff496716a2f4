package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.personal.PendingErasure;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/**
 * Records a write's references to files before it passes the write on, so that no stored reference is unknown to the sweep. A write without
 * references passes at once, unless an earlier one of its shard is still waiting.
 */
public final class ReferringWrites {
    private final JournalStore store;
    private final PlacedFiles files;
    private final Supplier<Model> model;
    private final Supplier<List<PendingErasure>> afterForgetting;

    /** By shard, the moment at which its last waiting write is passed on. */
    private final Map<Integer, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();

    private ReferringWrites(
            JournalStore store,
            PlacedFiles files,
            Supplier<Model> model,
            Supplier<List<PendingErasure>> afterForgetting) {
        this.store = store;
        this.files = files;
        this.model = model;
        this.afterForgetting = afterForgetting;
    }

    /**
     * Returns the store that shards are to use in place of one that encrypts.
     *
     * @param afterForgetting is run before forgetting a person completes, may block, and returns what is left of the files
     */
    public static JournalStore around(
            JournalStore store,
            PlacedFiles files,
            Supplier<Model> model,
            Supplier<List<PendingErasure>> afterForgetting) {
        var writes = new ReferringWrites(store, files, model, afterForgetting);
        return (JournalStore) Proxy.newProxyInstance(
                JournalStore.class.getClassLoader(),
                new Class<?>[] {JournalStore.class},
                (_, method, arguments) -> writes.call(method, arguments));
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "write" -> write((Write) arguments[0]);
                case "own" -> afterWaiting(() -> store.own((int) arguments[0]));
                case "settled" -> afterWaiting(store::settled);
                case "forget" -> forget((String) arguments[0], (String) arguments[1]);
                default -> method.invoke(store, arguments);
            };
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private CompletionStage<Void> write(Write write) {
        if (!files.areUsed()) {
            return store.write(write);
        }
        var references = References.in(write, model.get());
        int shard = write instanceof Stored stored ? stored.shard() : ((ShardRecord) write).shard();
        if (references.isEmpty() && !waiting.containsKey(shard)) {
            return store.write(write);
        }
        var passed = new CompletableFuture<CompletionStage<Void>>();
        var before = Objects.requireNonNullElse(waiting.put(shard, passed), CompletableFuture.allOf());
        var _ = before.whenComplete(
                (_, _) -> passed.completeAsync(() -> pass(write, references), Thread::startVirtualThread));
        return passed.whenComplete((_, _) -> waiting.remove(shard, passed)).thenCompose(written -> written);
    }

    private CompletionStage<Void> pass(Write write, Map<String, References.OfFile> references) {
        await(Parallel.all(
                List.copyOf(references.entrySet()),
                32,
                one -> CompletableFuture.runAsync(
                        () -> files.record(one.getKey(), one.getValue()), Thread::startVirtualThread)));
        return store.write(write);
    }

    private <T> CompletionStage<T> afterWaiting(Supplier<CompletionStage<T>> call) {
        return CompletableFuture.allOf(waiting.values().toArray(CompletableFuture[]::new))
                .handle((_, _) -> call)
                .thenCompose(Supplier::get);
    }

    private CompletionStage<Outcome> forget(String noun, String id) {
        return store.forget(noun, id)
                .thenApplyAsync(
                        outcome -> PendingErasure.addTo(outcome, afterForgetting.get()), Thread::startVirtualThread);
    }
}
