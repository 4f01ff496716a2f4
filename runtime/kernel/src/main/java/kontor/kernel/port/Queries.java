package kontor.kernel.port;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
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
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Store} that cannot write. It shows only what is durable. */
public interface Queries {
    /** How many runs are not ended, by rule. */
    CompletionStage<Map<String, Long>> openRuns();

    /** An entity as it stands, deleted ones included; empty when there never was one. */
    CompletionStage<Optional<EntityState>> entity(String noun, String id);

    /** Events of an entity with a version above {@code after}, in order. */
    CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit);

    /** Rows that match, ordered by the sorts and then by id; deleted entities are not rows. */
    CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor);

    /** Ids of rows that match and come after an id, in the order of ids. */
    CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit);

    /** How many rows match. */
    CompletionStage<Long> count(String noun, Filter where);

    /**
     * Figures over the rows that match, exact for decimals: one without a grouping field, else one a value, greatest first
     * and then by group, at most {@code limit}. Refused with KON-3430 for an unknown field, KON-3431 for one that has no
     * numbers or is no group, KON-3414 for too many groups.
     */
    CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit);

    /**
     * The rows that match and are nearest to a vector, nearest first. Rows whose vector has another length were made by
     * another model and are passed over; when there are no others, KON-3012.
     */
    CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit);

    /** A message by identity. */
    CompletionStage<Optional<LoggedMessage>> message(String source, String id);

    /** A message by id, whatever its source; the one accepted first where several share it. */
    CompletionStage<Optional<LoggedMessage>> message(String id);

    /** The message log, newest first. */
    CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor);

    /** The message log after a position, oldest first. */
    CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit);

    /** The position of the newest message, 0 when there is none. */
    CompletionStage<Long> lastPosition();

    /** Runs, newest first. */
    CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor);

    /** The same for the runs that follow a release. No index has them: a page may be short, or empty, and still have a cursor. */
    default CompletionStage<Page<RunRecord>> runsOf(
            String release, @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return new ReleaseScan(this, release, state, rule, limit).from(cursor);
    }

    /**
     * How many runs are in a state, counted up to {@code most} (1 or more). A store that cannot count reads them, and stops
     * at {@link Store#MOST_READ}.
     */
    default CompletionStage<Counted> countRuns(RunState state, @Nullable String rule, int most) {
        return runs(state, rule, Math.min(most, Store.MOST_READ), null)
                .thenApply(page -> new Counted(page.items().size(), page.cursor() != null));
    }

    /** A run with its steps. */
    CompletionStage<Optional<RunWithSteps>> run(String id);

    /** How far the open {@code each} of a run is, for people to see; empty where there is none, or a store does not tell. */
    default CompletionStage<Optional<EachState>> openEach(String run) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** Schedules that have ticked or were paused, with their last ticks, newest first, at most ten each. */
    CompletionStage<List<ScheduleRow>> schedules();

    /** The same store with personal values as they are kept, encrypted. Hash chains cover that form. */
    default Queries asStored() {
        return this;
    }

    /**
     * Checks the hash chains and rows of a noun, or of all. Returns the problems, a sentence each; for each entity the first.
     */
    default CompletionStage<List<String>> problems(@Nullable String noun) {
        return CompletableFuture.failedStage(new KontorException("KON-1501", "this store cannot verify its histories"));
    }

    /** What kind of store it is, a word for people: {@code embedded}, {@code cassandra}, … */
    default String kind() {
        return "memory";
    }

    /** A problem that makes the store unable to take writes, null when there is none. */
    @Nullable
    String trouble();

    /** Figures about the store for metrics, as name and value. */
    Map<String, Double> figures();
}
