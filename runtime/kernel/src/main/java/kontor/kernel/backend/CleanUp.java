package kontor.kernel.backend;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kontor.kernel.model.Model;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Pruned;
import kontor.kernel.port.Store;

/** Applies retention to a store: spares what runs still need, records how far each type is deleted, and prunes the rest. */
public final class CleanUp {
    private final Store store;
    private final Supplier<Model> newest;
    private final Executor threads;
    private List<RetentionHolds.Hold> holds = List.of();

    /** Creates the clean-up of a node. The {@code threads} may block, which those of the store must not. */
    public CleanUp(Store store, Supplier<Model> newest, Executor threads) {
        this.store = store;
        this.newest = newest;
        this.threads = threads;
    }

    /** Makes a pass over the messages before an instant, and returns the number that it has deleted. Blocks. */
    public long run(Instant before) {
        return run(before, _ -> {});
    }

    /** Like {@link #run(Instant)}, and shows each batch to {@code deleting} first, which may block. */
    public long run(Instant before, Consumer<Collection<PrunePlan.Old>> deleting) {
        return run(new Cutoffs(before, Map.of()), () -> true, deleting);
    }

    /** The same for rules with periods of their own. Once these have changed, it ends before its next batch. */
    public long run(Cutoffs cutoffs, BooleanSupplier areCurrent, Consumer<Collection<PrunePlan.Old>> deleting) {
        var model = newest.get();
        var found = RetentionHolds.find(store, model, cutoffs, holds);
        holds = found.all();
        return await(store.prune(new Plan(model, cutoffs, areCurrent, found, deleting)));
    }

    /** Returns the holds of the last pass. */
    public List<RetentionHolds.Hold> holds() {
        return holds;
    }

    private final class Plan implements PrunePlan {
        private final Model model;
        private final Cutoffs cutoffs;
        private final BooleanSupplier areCurrent;
        private final Map<String, Instant> byType = new ConcurrentHashMap<>();
        private final RetentionHolds found;
        private final Consumer<Collection<Old>> deleting;
        private final Map<String, Instant> held = new HashMap<>();
        private Pruned recorded = Pruned.NONE;
        private volatile boolean isWithdrawn;

        Plan(
                Model model,
                Cutoffs cutoffs,
                BooleanSupplier areCurrent,
                RetentionHolds found,
                Consumer<Collection<Old>> deleting) {
            this.model = model;
            this.cutoffs = cutoffs;
            this.areCurrent = areCurrent;
            this.found = found;
            this.deleting = deleting;
            if (!cutoffs.byRule().isEmpty()) {
                model.types().forEach(type -> held.put(type, cutoffs.ofType(model, type)));
            }
            for (var hold : found.all()) {
                model.lineage()
                        .spellings(hold.type())
                        .forEach(name ->
                                held.merge(name, hold.since(), BinaryOperator.minBy(Comparator.naturalOrder())));
            }
        }

        @Override
        public Instant before() {
            return cutoffs.latest();
        }

        @Override
        public Instant cutoff(String type) {
            return byType.computeIfAbsent(
                    type, _ -> Collections.min(List.of(PrunePlan.super.cutoff(type), cutoffs.ofType(model, type))));
        }

        @Override
        public Map<String, Instant> held() {
            return held;
        }

        @Override
        public <M> CompletionStage<List<M>> approve(Map<M, Old> candidates) {
            if (candidates.isEmpty()) {
                return CompletableFuture.completedStage(List.of());
            }
            return unlessOutdated(List.of(), () -> {
                var free = found.withoutRelatives(candidates.values().stream()
                        .filter(old -> old.accepted().isBefore(cutoff(old.type())) && cutoffs.allow(store, model, old))
                        .toList());
                record(free.stream()
                        .collect(Collectors.toMap(
                                Old::type, Old::accepted, BinaryOperator.maxBy(Comparator.<Instant>naturalOrder()))));
                deleting.accept(free);
                return candidates.keySet().stream()
                        .filter(key -> free.contains(candidates.get(key)))
                        .toList();
            });
        }

        @Override
        public CompletionStage<Instant> approveAll() {
            return unlessOutdated(Instant.EPOCH, () -> {
                record(Map.of(Pruned.ANY, found.oldest().minusNanos(1)));
                return found.oldest();
            });
        }

        @Override
        public boolean isWithdrawn() {
            return isWithdrawn;
        }

        private <T> CompletionStage<T> unlessOutdated(T nothing, Supplier<T> work) {
            var start = new CompletableFuture<Boolean>();
            var result = start.thenApply(_ -> {
                // A release that was deployed during the pass may wait for other types.
                if (!newest.get().release().equals(model.release()) || !areCurrent.getAsBoolean()) {
                    isWithdrawn = true;
                }
                return isWithdrawn ? nothing : work.get();
            });
            threads.execute(() -> start.complete(true));
            return result;
        }

        private void record(Map<String, Instant> latest) {
            if (!recorded.and(latest).equals(recorded)) {
                recorded = store.recordPruned(pruned -> pruned.and(latest));
            }
        }
    }
}
