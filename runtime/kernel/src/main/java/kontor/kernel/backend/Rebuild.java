package kontor.kernel.backend;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import kontor.kernel.backend.EntityRows.Gap;
import kontor.kernel.backend.EntityRows.Rebuilt;
import kontor.kernel.backend.Histories.Head;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Claim;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Rebuilds a noun's rows from its events and claims their unique values, while the entities continue to write. */
public final class Rebuild {
    private static final int LOG_EVERY = 10_000;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private final EntityRows rows;
    private final NounModel noun;
    private final DuplicateValues duplicates;
    /** The refusal of a row that was left as it is. It is thrown once the other rows are rebuilt. */
    private volatile @Nullable KontorException damage;

    public Rebuild(EntityRows rows, String noun) {
        this.rows = rows;
        this.duplicates =
                new DuplicateValues(claim -> rows.claimAll(List.of(claim)).thenApply(List::getFirst));
        this.noun = rows.nouns().model(noun);
    }

    /** Fills the gaps that a migration has left. */
    static CompletionStage<Void> fill(EntityRows rows) {
        return Parallel.each(rows.unfilled(Gap.VALUES), 1, noun -> rows.once(noun, new Rebuild(rows, noun)::fillValues))
                .thenCompose(_ -> Parallel.each(
                        rows.unfilled(Gap.CLAIMS), 1, noun -> rows.once(noun, new Rebuild(rows, noun)::fillClaims)));
    }

    /** Rebuilds the rows that were written since a column was added after an instant, perhaps by a node that does not know it. */
    static CompletionStage<Void> refill(EntityRows rows, Instant after) {
        return rows.columnsAdded(after)
                .thenCompose(added -> Parallel.each(
                        added.entrySet(),
                        1,
                        one -> new Rebuild(rows, one.getKey())
                                .since(one.getValue().minus(MAX_CLOCK_SKEW))));
    }

    private CompletionStage<Void> since(Instant since) {
        return Parallel.pages(last -> rows.idsWrittenSince(noun.name(), since, last, Parallel.PAGE), this::page)
                .thenRun(this::refuseDamage);
    }

    /** Rebuilds all rows, and returns their number. Reports progress in rows. */
    public CompletionStage<Long> all(LongConsumer progress) {
        return all(progress, false);
    }

    private CompletionStage<Long> all(LongConsumer progress, boolean despiteDamage) {
        var done = new AtomicLong();
        return eachPage(ids -> page(ids).thenRun(() -> progress.accept(done.addAndGet(ids.size()))))
                .thenRun(despiteDamage ? () -> {} : this::refuseDamage)
                .thenCompose(_ -> rows.filled(noun, Gap.VALUES))
                .thenApply(_ -> done.get());
    }

    private void refuseDamage() {
        if (damage != null) {
            throw damage;
        }
    }

    private CompletionStage<Long> fillValues() {
        rows.inform("a field of " + noun.name()
                + " has a new type, default or index: its rows are rebuilt from its events");
        return all(
                done -> {
                    if (done % LOG_EVERY == 0) {
                        rows.inform(done + " rows of " + noun.name() + " done");
                    }
                },
                rows.opensDespiteDamage());
    }

    private CompletionStage<Void> fillClaims() {
        return eachPage(ids -> rows.snapshot(store -> Parallel.all(
                                ids,
                                Parallel.GENTLY,
                                id -> store.entity(noun.name(), id)
                                        .thenApply(row -> Verify.claimsOf(noun, id, row.orElse(EntityState.NONE)))))
                        .thenCompose(claims ->
                                claim(claims.stream().flatMap(List::stream).toList())))
                .thenCompose(_ -> rows.filled(noun, Gap.CLAIMS));
    }

    private CompletionStage<Void> eachPage(Function<List<String>, CompletionStage<?>> work) {
        return Parallel.pages(after -> rows.idsAsStored(noun.name(), after, Parallel.PAGE), work);
    }

    private CompletionStage<Void> page(List<String> ids) {
        return Parallel.each(
                Parallel.chunks(ids, rows.batchSize()),
                1,
                batch -> rows.snapshot(
                                store -> Parallel.all(batch, Parallel.GENTLY, id -> fold(store, noun, id, this::leave)))
                        .thenCompose(found ->
                                replace(found.stream().flatMap(Optional::stream).toList())));
    }

    private void leave(KontorException refusal) {
        rows.warn(String.valueOf(refusal.getMessage()));
        damage = refusal;
    }

    /** Folds an entity's events up to the version of its row. Empty without a row, or if one of those events is missing. */
    public static CompletionStage<Optional<Rebuilt>> fold(
            Histories store, NounModel noun, String id, Consumer<KontorException> damaged) {
        return store.head(noun.name(), id)
                .thenCompose(head -> head.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : fold(store, noun, id, head.get(), damaged));
    }

    private static CompletionStage<Optional<Rebuilt>> fold(
            Histories store, NounModel noun, String id, Head head, Consumer<KontorException> damaged) {
        var fold = new Object() {
            EntityState entity = EntityState.NONE;
            long born;
        };
        return store.replay(noun.name(), id, head.version(), event -> {
                    // The events after a missing one would give a row without that one's change.
                    if (Tombstone.follows(fold.entity.version(), event)) {
                        fold.entity = Entities.evolve(noun, fold.entity, event);
                        fold.born = event.kind() == EntityEvent.Kind.CREATED ? event.version() : fold.born;
                    }
                })
                .thenApply(_ -> {
                    if (fold.entity.version() < head.version()) {
                        damaged.accept(new KontorException(
                                Code.STORE_FAILED,
                                noun.name() + " '" + id + "' is at version " + head.version()
                                        + ", but its history ends at " + fold.entity.version()
                                        + "; its row was left as it is. Restore the store from a backup"));
                        return Optional.empty();
                    }
                    return Optional.of(new Rebuilt(id, head.mark(), fold.entity, fold.born));
                });
    }

    private CompletionStage<Void> replace(List<Rebuilt> batch) {
        var claims = batch.stream()
                .flatMap(row -> Verify.claimsOf(noun, row.id(), row.entity()).stream())
                .toList();
        return rows.replace(noun, batch).thenCompose(_ -> claim(claims));
    }

    // At worst, a value that the entity releases in the meantime stays claimed: the next claimant asks the entity.
    private CompletionStage<Void> claim(List<Claim> claims) {
        if (claims.isEmpty()) {
            return CompletableFuture.allOf();
        }
        return rows.claimAll(claims).thenCompose(owners -> {
            var refused = new ArrayList<Claim>();
            for (int i = 0; i < claims.size(); i++) {
                var claim = claims.get(i);
                owners.get(i).ifPresent(owner -> {
                    rows.warn(Verify.claimedByOther(claim, owner));
                    refused.add(claim);
                });
            }
            return Parallel.each(refused, 1, duplicates::add);
        });
    }
}
