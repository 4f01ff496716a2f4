package kontor.kernel.port;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import kontor.kernel.Limits;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The read-only part of the {@link Store}. It shows only durable data. */
public interface Queries extends HistorySource {
    /** Returns the number of open runs by rule. */
    CompletionStage<Map<String, Long>> openRuns();

    /** Returns an entity's current state, even if it is deleted; empty if it never existed. */
    CompletionStage<Optional<EntityState>> entity(String noun, String id);

    /**
     * Returns the id of the entity that has claimed a value of a unique field; the claim's own id and version are
     * ignored. That entity may no longer have the value. Empty if there is none, or if the store does not say.
     */
    default CompletionStage<Optional<String>> claimant(Store.Claim claim) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** Events of an entity with a version above {@code after}, in order. */
    @Override
    CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit);

    /** Rows that match, ordered by the sorts and then by id; deleted entities are not rows. */
    CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor);

    /** Returns the ids of the matching rows after an id, in ascending order. */
    CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit);

    /** Returns the ids of deleted and purged entities. They have no index, so a page may be empty and still have a cursor. */
    @ApiStatus.Internal
    default CompletionStage<Page<String>> deletedIds(String noun, @Nullable String cursor) {
        return CompletableFuture.failedStage(
                new KontorException(Code.NOT_SUPPORTED, "this store cannot list deleted entities"));
    }

    /** Counts the matching rows. */
    CompletionStage<Long> count(String noun, Filter where);

    /**
     * Aggregates the matching rows, exactly for decimals. Returns one result if there is no grouping field. Otherwise
     * returns one for each group, at most {@code limit}, ordered by descending value and then by group. Refused with
     * KON-3430 for an unknown field, KON-3431 for a field that is not numeric or cannot be grouped by, and KON-3414 for
     * too many groups.
     */
    CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit);

    /** Passes subtotals that cover each matching row once to a consumer, which must not block, one at a time and in any order. */
    @ApiStatus.Internal
    default CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        return subtotalsOfPages(this, noun, where, what, parts);
    }

    /** Like {@link #subtotals}, from pages of whole rows. That is slow, but no table is too large for it. */
    @ApiStatus.Internal
    static CompletionStage<Void> subtotalsOfPages(
            Queries store, String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        return subtotalsOfPages(
                store, noun, where, parts, row -> what.of(field -> Matching.value(row.entity(), row.id(), field)));
    }

    /** The same for a noun whose maps may spell a key in several ways. */
    @ApiStatus.Internal
    static CompletionStage<Void> subtotalsOfPages(
            Queries store, NounModel noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        return subtotalsOfPages(
                store,
                noun.name(),
                where,
                parts,
                row -> what.of(field -> Matching.stored(noun, row.entity(), row.id(), field)));
    }

    private static CompletionStage<Void> subtotalsOfPages(
            Queries store, String noun, Filter where, Consumer<Subtotal> parts, Function<EntityRow, Subtotal> ofRow) {
        final class Pages {
            private static final int SIZE = 1_000;

            CompletionStage<Void> from(@Nullable String cursor) {
                return store.rows(noun, where, List.of(), SIZE, cursor).thenCompose(page -> {
                    page.items().forEach(row -> parts.accept(ofRow.apply(row)));
                    return page.cursor() == null ? CompletableFuture.allOf() : from(page.cursor());
                });
            }
        }
        return new Pages().from(null);
    }

    /**
     * Returns the matching rows that are nearest to a vector, nearest first. Vectors of another length come from
     * another model and are skipped. Refused with KON-3012 if there are only such vectors.
     */
    CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit);

    /** A message by identity. */
    CompletionStage<Optional<LoggedMessage>> message(String source, String id);

    /** Finds a message by id, whatever its source. If several share the id, returns the one accepted first. */
    CompletionStage<Optional<LoggedMessage>> message(String id);

    /** The message log, newest first. */
    CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor);

    /** The message log after a position, oldest first. While nodes write, only {@link #followLog} is sure to skip nothing. */
    CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit);

    /**
     * Like {@link #messagesAfter}, but it never passes a position at which a message can still appear. The result may therefore be
     * empty although later messages are stored, for example while a shard has no owner.
     */
    default CompletionStage<List<LoggedMessage>> followLog(long position, int limit) {
        return messagesAfter(position, limit);
    }

    /**
     * Returns whether all messages up to a position are readable, and none will be added. It waits a moment for writes in progress.
     *
     * @param position a position that the log has reached
     */
    default CompletionStage<Boolean> isCompleteUpTo(long position) {
        return CompletableFuture.completedStage(true);
    }

    /** Returns the position of the newest message, or 0 if there is none. */
    CompletionStage<Long> lastPosition();

    /**
     * Returns the position after which the log has exactly the messages that followed a position in an earlier store.
     *
     * @param then the number of moves that the data had been through in that store
     * @param now the number of moves that it has been through
     */
    default CompletionStage<Long> movedPosition(long position, int then, int now) {
        return CompletableFuture.completedStage(position);
    }

    /** Runs, newest first. */
    CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor);

    /**
     * Like {@link #runs}, for the runs that follow a release. They have no index, so a page may be short or empty and
     * still have a cursor.
     */
    default CompletionStage<Page<RunRecord>> runsOf(
            String release, @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return runsMatching(this, run -> run.release().id().equals(release), state, rule, limit, cursor);
    }

    /** Like {@link #runsOf}, for the runs that pass a test. */
    @ApiStatus.Internal
    static CompletionStage<Page<RunRecord>> runsMatching(
            Queries store,
            Predicate<RunRecord> test,
            @Nullable RunState state,
            @Nullable String rule,
            int limit,
            @Nullable String cursor) {
        return matching(
                (most, place) -> store.runs(state, rule, most, place),
                test,
                run -> Sizes.of(run.result()),
                limit,
                cursor);
    }

    /** Returns a page of the items of a list that pass a test. It may be short or empty and still have a cursor. */
    @ApiStatus.Internal
    static <T> CompletionStage<Page<T>> matching(
            BiFunction<Integer, @Nullable String, CompletionStage<Page<T>>> list,
            Predicate<T> test,
            ToLongFunction<T> size,
            int limit,
            @Nullable String cursor) {
        final class Scan {
            private static final int MAX_READS = 200;

            private final List<T> found = new ArrayList<>();
            private long bytes;
            private int reads;

            CompletionStage<Page<T>> from(@Nullable String place) {
                // Reads no more than the page has room for, so that the store's cursor can be the page's.
                return list.apply(limit - found.size(), place).thenCompose(page -> {
                    for (var item : page.items()) {
                        if (test.test(item)) {
                            found.add(item);
                            bytes += size.applyAsLong(item);
                        }
                    }
                    reads++;
                    // After an empty page, the list itself has searched for long enough.
                    return page.cursor() == null
                                    || page.items().isEmpty()
                                    || found.size() == limit
                                    || bytes > Limits.VALUE
                                    || reads == MAX_READS
                            ? CompletableFuture.completedStage(new Page<>(found, page.cursor()))
                            : from(page.cursor());
                });
            }
        }
        return new Scan().from(cursor);
    }

    /** Whether the runs and messages of a subject are found without reading those of others. */
    @ApiStatus.Internal
    default boolean indexesSubjects() {
        return false;
    }

    /** Like {@link #runs}, for those whose subject or row is an id. A page may be short or empty and still have a cursor. */
    default CompletionStage<Page<RunRecord>> runsAbout(
            String subject, @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return runsMatching(this, run -> run.isAbout(subject), state, rule, limit, cursor);
    }

    /** Like {@link #messages}, for those about a subject. A page may be short or empty and still have a cursor. */
    default CompletionStage<Page<LoggedMessage>> messagesAbout(
            String subject, @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return matching(
                (most, place) -> messages(type, since, most, place),
                one -> one.message().subject().equals(subject),
                one -> Sizes.of(one.message().data()),
                limit,
                cursor);
    }

    /**
     * Counts the runs in a state, up to {@code most} (1 or more). A store that cannot count reads the runs instead, and
     * stops at {@link Store#MOST_READ}.
     */
    default CompletionStage<Counted> countRuns(RunState state, @Nullable String rule, int most) {
        return runs(state, rule, Math.min(most, Store.MOST_READ), null)
                .thenApply(page -> new Counted(page.items().size(), page.cursor() != null));
    }

    /** A run with its steps. */
    CompletionStage<Optional<RunWithSteps>> run(String id);

    /**
     * Returns the progress of a run's open {@code each}, for display. Empty if there is none, or if the store does not
     * report it.
     */
    default CompletionStage<Optional<EachState>> openEach(String run) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** Schedules that have ticked or were paused, with their last ticks, newest first, at most ten each. */
    CompletionStage<List<ScheduleRow>> schedules();

    /**
     * Returns a view of the store that shows personal values in their stored, encrypted form. Hash chains cover that
     * form.
     */
    default Queries asStored() {
        return this;
    }

    /**
     * Verifies the hash chains and rows of a noun, or of all nouns. Returns the first problem of each entity, as a
     * sentence.
     */
    default CompletionStage<List<String>> problems(@Nullable String noun) {
        return CompletableFuture.failedStage(
                new KontorException(Code.NOT_SUPPORTED, "this store cannot verify its histories"));
    }

    /** Returns the kind of store, for display: {@code embedded}, {@code cassandra}, … */
    default String kind() {
        return "memory";
    }

    /** Returns the problem that prevents the store from accepting writes, or null if there is none. */
    @Nullable
    String trouble();

    /** Returns the store's metrics by name. */
    Map<String, Double> figures();
}
