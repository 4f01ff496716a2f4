package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The entities of a noun that meet a condition: first the rows, and then the deleted ones, by their last values. Those that cannot be
 * judged are listed too, so that nobody overlooks them. All calls block.
 *
 * @param cutoff the instant of {@link #olderThan}; null for any other condition
 * @param deployedAt a time by which the noun's migrations had filled all rows
 */
@ApiStatus.Internal
public record MatchingRows(
        Queries store,
        NounModel noun,
        Filter where,
        @Nullable Instant cutoff,
        Instant deployedAt) {
    private static final int PAGE = 500;
    private static final String LIVE = "r";
    private static final String FILLED = "f";
    private static final String DELETED = "d";

    public MatchingRows(Queries store, NounModel noun, Filter where) {
        this(store, noun, where, null, Instant.MAX);
    }

    public MatchingRows(Queries store, NounModel noun, Filter where, Instant deployedAt) {
        this(store, noun, where, null, deployedAt);
    }

    /** Returns those that were last written before an instant, other than by a migration. */
    public static MatchingRows olderThan(Queries store, NounModel noun, Instant cutoff) {
        return new MatchingRows(store, noun, updated(noun, "$lt", cutoff), cutoff, Instant.MAX);
    }

    private static Filter updated(NounModel noun, String operator, Instant cutoff) {
        // Only createdAt has an index in every store.
        var where = Json.object();
        where.putObject("createdAt").put("$lt", cutoff.toString());
        where.putObject("updatedAt").put(operator, cutoff.toString());
        return Filters.parse(where, noun);
    }

    /** Returns the next ids. A page may be empty and still have a cursor. */
    public Page<String> page(@Nullable String cursor) {
        return page(cursor, _ -> {});
    }

    /** Like {@link #page(String)}, and passes on those of the ids that cannot be judged. A purge skips them. */
    public Page<String> page(@Nullable String cursor, Consumer<String> undecided) {
        return page(cursor, undecided, _ -> {});
    }

    /** Also passes on the deleted entities that are not listed because a field is null, which a rule may have filled in the rows. */
    public Page<String> page(@Nullable String cursor, Consumer<String> undecided, Consumer<String> withoutValue) {
        var own = cursor == null || cursor.length() <= 1 ? null : cursor.substring(1);
        if (cursor == null || cursor.startsWith(LIVE)) {
            return continued(live(own), LIVE, mayHaveEarlyFills() ? FILLED : DELETED);
        }
        if (cursor.startsWith(FILLED)) {
            return continued(filledEarly(own), FILLED, DELETED);
        }
        var page = await(store.deletedIds(noun.name(), own));
        var ids = new ArrayList<String>();
        for (var id : page.items()) {
            var entity = read(id);
            var deleted = hasLastValues(entity) ? lastValues(id, entity) : null;
            var verdict = deleted == null ? judge(id, entity) : deleted.judge(where);
            if (verdict != Verdict.DIFFERS) {
                ids.add(id);
            } else if (deleted != null && deleted.dependsOnNull(where)) {
                withoutValue.accept(id);
            }
            if (verdict == Verdict.UNDECIDED) {
                undecided.accept(id);
            }
        }
        return continued(new Page<>(ids, page.cursor()), DELETED, null);
    }

    private static Page<String> continued(Page<String> page, String part, @Nullable String next) {
        return new Page<>(page.items(), page.cursor() == null ? next : part + page.cursor());
    }

    Page<String> live(@Nullable String cursor) {
        var page = await(store.rows(noun.name(), where, List.of(), PAGE, cursor));
        return new Page<>(page.items().stream().map(EntityRow::id).toList(), page.cursor());
    }

    /** Returns the rows that are old enough, although a migration of 0.4.0 or earlier has set their {@code updatedAt} since. */
    Page<String> filledEarly(@Nullable String cursor) {
        if (cutoff == null || !mayHaveEarlyFills()) {
            return new Page<>(List.of(), null);
        }
        var page = await(store.rows(noun.name(), updated(noun, "$gte", cutoff), List.of(), PAGE, cursor));
        var rows = page.items();
        var areOld = await(Parallel.all(
                rows, Parallel.GENTLY, row -> isOld(row.id(), row.entity().version())));
        return new Page<>(
                IntStream.range(0, rows.size())
                        .filter(areOld::get)
                        .mapToObj(i -> rows.get(i).id())
                        .toList(),
                page.cursor());
    }

    private boolean mayHaveEarlyFills() {
        return cutoff != null
                && noun.fields().stream().anyMatch(field -> field.evolution().fill() != null);
    }

    /** Whether the last event up to a version that is no fill lies before the cutoff. */
    private CompletionStage<Boolean> isOld(String id, long version) {
        return store.history(noun.name(), id, version - 1, 1).thenCompose(events -> {
            if (!events.isEmpty() && events.getFirst().isFill()) {
                return isOld(id, version - 1);
            }
            return CompletableFuture.completedStage(
                    !events.isEmpty() && events.getFirst().time().isBefore(Objects.requireNonNull(cutoff)));
        });
    }

    EntityState read(String id) {
        return await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
    }

    private static boolean hasLastValues(EntityState entity) {
        return entity.deleted() && !Tombstone.is(entity);
    }

    private DeletedValues lastValues(String id, EntityState entity) {
        return DeletedValues.of(store, noun, id, entity, where, deployedAt);
    }

    boolean has(String id, EntityState entity) {
        return judge(id, entity) == Verdict.MATCHES;
    }

    Verdict judge(String id, EntityState entity) {
        if (entity.version() == 0 || Tombstone.is(entity)) {
            return Verdict.DIFFERS;
        }
        if (entity.deleted()) {
            return lastValues(id, entity).judge(where);
        }
        return Verdict.of(
                Matching.test(where, noun, id, entity) || (mayHaveEarlyFills() && await(isOld(id, entity.version()))));
    }
}
