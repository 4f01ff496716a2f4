package kontor.kernel.backend;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.EntityStore;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import org.jspecify.annotations.Nullable;

/**
 * The port of entities: their rows, events, claims and vectors. Rows and events are written with the records of their shard. A backend
 * overrides a default method only where it has a shortcut or the need that the method describes. Any method may throw its refusal.
 */
public interface EntityRows extends Histories {
    // --- tables

    /** Returns the tables in use. */
    Nouns<?> nouns();

    /** Returns the names under which nouns have tables, whichever nouns are in use. */
    CompletionStage<List<String>> storedNouns();

    /** Creates the tables and {@link Columns} that these nouns lack, and switches to them. */
    CompletionStage<Void> migrate(Collection<NounModel> models);

    /** The part of a noun's existing entities that a migration leaves to be filled. */
    enum Gap {
        /** The values of new columns. */
        VALUES,
        /** The claims of fields that have become unique. */
        CLAIMS
    }

    /** Returns the nouns in use that have this gap. A gap outlives a crash. */
    Set<String> unfilled(Gap gap);

    /** Records that a gap is filled. */
    CompletionStage<Void> filled(NounModel noun, Gap gap);

    /** Fills a gap. A backend that nodes share lets one of them at a time do so, and skips what another has done. */
    default CompletionStage<?> once(String noun, Supplier<CompletionStage<?>> filling) {
        return filling.get();
    }

    /**
     * Returns, by noun, when it first got a column after an instant that a node with the previous release does not fill. Only a backend
     * that nodes share has any.
     */
    default CompletionStage<Map<String, Instant>> columnsAdded(Instant after) {
        return CompletableFuture.completedStage(Map.of());
    }

    /** Whether a gap counts as filled although a row was left out, because its history lacks an event. Otherwise the store is refused. */
    default boolean opensDespiteDamage() {
        return false;
    }

    // --- rows

    /** Returns the ids after an id, in ascending order, those of deleted entities included. */
    CompletionStage<List<String>> allIds(String noun, @Nullable String after, int limit);

    /** Like {@link #allIds}, in the order in which entities are verified and rebuilt. Of two with a unique value, the first keeps it. */
    default CompletionStage<List<String>> idsAsStored(String noun, @Nullable String after, int limit) {
        return allIds(noun, after, limit);
    }

    /** Like {@link #allIds}, but may leave out the entities that were not written since an instant. No table is too large for it. */
    default CompletionStage<List<String>> idsWrittenSince(
            String noun, Instant since, @Nullable String after, int limit) {
        return allIds(noun, after, limit);
    }

    /** Returns the next ids as {@link #allIds} does, each with whether its entity is deleted. */
    default CompletionStage<List<Map.Entry<String, Boolean>>> deletions(
            String noun, @Nullable String after, int limit) {
        return allIds(noun, after, limit)
                .thenCompose(ids -> Parallel.all(
                        ids,
                        Parallel.GENTLY,
                        id -> entity(noun, id)
                                .thenApply(row -> Map.entry(
                                        id, row.filter(EntityState::deleted).isPresent()))));
    }

    /** Counts the matching rows. */
    CompletionStage<Long> count(String noun, Filter where);

    /** See {@link Queries#subtotals}. A backend that cannot add gets this and the count from {@link ValueScan}. */
    CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts);

    /** Overwrites rows with the states that their events give. A write of the entity since its head was read must win. */
    CompletionStage<Void> replace(NounModel noun, List<Rebuilt> rows);

    /**
     * An entity as its events give it.
     *
     * @param mark the mark of its {@link Head}
     * @param born the version at which it was last created
     */
    record Rebuilt(String id, long mark, EntityState entity, long born) {}

    /** Returns the number of rows that are held in memory for one {@link #replace}. */
    default int batchSize() {
        return 32;
    }

    @Override
    default CompletionStage<Optional<Head>> head(String noun, String id) {
        return entity(noun, id).thenApply(row -> row.map(found -> new Head(found.version(), 0)));
    }

    // --- events

    /** Returns a {@linkplain PageItems page} of the events with a version above {@code after}, in order. */
    CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit);

    /**
     * Returns the event that a step of a run has written, whatever its request was. If there is none since a time, the result is empty or
     * any older event. The default reads back to that time; a backend with an index of steps need not.
     */
    default CompletionStage<Optional<EntityEvent>> eventOfStep(String noun, String id, StepKey key, Instant since) {
        return lastEvent(noun, id, endsSearch(key, since));
    }

    /** Tests for the event at which {@link #eventOfStep} can stop reading back: the time of an entity's events never decreases. */
    static Predicate<EntityEvent> endsSearch(StepKey key, Instant since) {
        return event -> event.time().isBefore(since)
                || Tombstone.of(event) != null
                || (event.key().run().equals(key.run()) && event.key().step() == key.step());
    }

    /** Returns an entity's newest event that passes a test. The default reads back from its head, a {@link #batchSize} at a time. */
    default CompletionStage<Optional<EntityEvent>> lastEvent(String noun, String id, Predicate<EntityEvent> test) {
        var passed = new ArrayList<EntityEvent>();
        return head(noun, id)
                .thenCompose(head -> {
                    var unread = new AtomicLong(head.map(Head::version).orElse(0L));
                    return Parallel.repeat(() -> {
                        long upTo = unread.getAndUpdate(version -> Math.max(0, version - batchSize()));
                        return replay(noun, id, unread.get(), upTo, event -> {
                                    if (test.test(event)) {
                                        passed.add(event);
                                    }
                                })
                                .thenApply(_ -> passed.isEmpty() && unread.get() > 0);
                    });
                })
                .thenApply(_ -> passed.reversed().stream().findFirst());
    }

    @Override
    default CompletionStage<Void> replay(String noun, String id, long version, Consumer<EntityEvent> events) {
        return replay(noun, id, 0, version, events);
    }

    private CompletionStage<Void> replay(
            String noun, String id, long after, long version, Consumer<EntityEvent> events) {
        var last = new AtomicLong(after);
        return Parallel.repeat(() -> history(noun, id, last.get(), (int) Math.min(Parallel.PAGE, version - last.get()))
                .thenApply(page -> {
                    page.stream().filter(event -> event.version() <= version).forEach(events);
                    last.set(page.isEmpty() ? version : page.getLast().version());
                    return last.get() < version;
                }));
    }

    /** Runs reads on one snapshot. A backend without snapshots overrides {@link #awaitWrites} instead. */
    default <T> CompletionStage<T> snapshot(Function<Histories, CompletionStage<T>> reads) {
        return CompletableFuture.completedStage(this).thenCompose(reads);
    }

    /** Waits for the writes in progress after an entity has looked faulty so many times. Returns whether to look again. */
    default CompletionStage<Boolean> awaitWrites(int times) {
        return CompletableFuture.completedStage(false);
    }

    // --- claims

    /** See {@link EntityStore#claim}. */
    CompletionStage<Optional<String>> claim(Claim claim);

    /** Makes many claims, and returns their results in order. They must be durable only once a gap is {@link #filled}. */
    default CompletionStage<List<Optional<String>>> claimAll(List<Claim> claims) {
        return Parallel.all(claims, Parallel.GENTLY, this::claim);
    }

    /** See {@link EntityStore#release}. */
    CompletionStage<Void> release(Claim claim);

    /** Gives another entity, at version 0, the claim that {@link #release} would delete. A backend should do so in one write. */
    default CompletionStage<Void> handOver(Claim claim, String heir) {
        return release(claim)
                .thenCompose(_ -> claim(new Claim(claim.noun(), claim.field(), claim.value(), heir, 0)))
                .thenRun(() -> {});
    }

    // --- vectors; a backend without an index gets the two searches and scan from VectorScan

    /** See {@link EntityStore#embed}. The vector is valid and the backend's to keep; it is empty if it has no direction. */
    CompletionStage<Void> embed(String noun, String id, long version, float[] vector);

    /** See {@link Queries#nearest}. The vector is valid and has a direction. */
    CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit);

    /** Returns the ids after an id, in ascending order, of the rows that have no vector, or one that is neither empty nor of this length. */
    CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit);

    // --- the node's log

    /** Logs the progress of filling. */
    default void inform(String text) {}

    /** Logs a unique value that could not be claimed. */
    default void warn(String text) {}
}
