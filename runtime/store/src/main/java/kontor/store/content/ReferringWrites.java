package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kontor.kernel.archive.Archive;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.PendingErasure;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.ForwardingReads;

/**
 * Records a write's references to files before it passes the write on, so that no stored reference is unknown to the sweep. A write without
 * references passes at once, unless an earlier one of its shard is still waiting.
 */
public final class ReferringWrites extends ForwardingReads {
    /** A joint write has no records of its shards beside it, so it needs no place among them. */
    private static final int SEVERAL_SHARDS = -1;

    private final PlacedFiles files;
    private final Supplier<Model> model;
    private final Supplier<List<PendingErasure>> afterForgetting;

    /** By shard, the moment at which its last waiting write is passed on. */
    private final Map<Integer, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();

    /**
     * Creates the store that shards are to use in place of one that encrypts.
     *
     * @param afterForgetting is run before forgetting a person completes, may block, and returns what is left of the files
     */
    public ReferringWrites(
            JournalStore store,
            PlacedFiles files,
            Supplier<Model> model,
            Supplier<List<PendingErasure>> afterForgetting) {
        super(store);
        this.files = files;
        this.model = model;
        this.afterForgetting = afterForgetting;
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return afterWaiting(() -> inner.own(shard));
    }

    @Override
    public CompletionStage<Void> settled() {
        return afterWaiting(inner::settled);
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        if (!files.areUsed()) {
            return inner.write(write);
        }
        var references = References.in(write, model.get());
        int shard = switch (write) {
            case Stored stored -> stored.shard();
            case ShardRecord record -> record.shard();
            default -> SEVERAL_SHARDS;
        };
        if (references.isEmpty() && !waiting.containsKey(shard)) {
            return inner.write(write);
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
        return inner.write(write);
    }

    private <T> CompletionStage<T> afterWaiting(Supplier<CompletionStage<T>> call) {
        return CompletableFuture.allOf(waiting.values().toArray(CompletableFuture[]::new))
                .handle((_, _) -> call)
                .thenCompose(Supplier::get);
    }

    @Override
    public CompletionStage<Outcome> forget(String noun, String id) {
        return inner.forget(noun, id)
                .thenApplyAsync(
                        outcome -> PendingErasure.addTo(outcome, afterForgetting.get()), Thread::startVirtualThread);
    }

    // --- calls that store no reference to a file

    @Override
    public Store forPeople() {
        return inner.forPeople();
    }

    @Override
    public PlainJournal plain() {
        return inner.plain();
    }

    @Override
    public Archive archive() {
        return inner.archive();
    }

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return inner.claim(claim);
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return inner.release(claim);
    }

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return inner.embed(noun, id, version, vector);
    }

    @Override
    public CompletionStage<Boolean> reserveFile(String file, String person) {
        return inner.reserveFile(file, person);
    }

    @Override
    public CompletionStage<Void> releaseFile(String file, String person) {
        return inner.releaseFile(file, person);
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return inner.prune(before);
    }

    @Override
    public CompletionStage<Long> prune(PrunePlan plan) {
        return inner.prune(plan);
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return inner.rebuild(noun, progress);
    }

    @Override
    public void adopt(Model model) {
        inner.adopt(model);
    }

    @Override
    public void adopt(Collection<NounModel> nouns) {
        inner.adopt(nouns);
    }

    @Override
    public void refill(Instant after) {
        inner.refill(after);
    }

    @Override
    public void close() {
        inner.close();
    }
}
