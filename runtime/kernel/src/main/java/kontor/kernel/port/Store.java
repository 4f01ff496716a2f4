package kontor.kernel.port;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * Where everything is kept. One port in four parts, several stores; {@code StoreContract} in the testkit is what each must do.
 *
 * <p>Nothing here blocks: stages complete on the store's own threads. A failed stage carries a
 * {@link kontor.sdk.KontorException} whose code begins with {@code KON-3}. Reads see every write whose stage has
 * completed.
 */
public interface Store extends ShardStore, EntityStore, Queries, Maintenance {
    /** The code of a write that finds the disk full. */
    String DISK_FULL = "KON-3505";

    /** Whether a write was refused for lack of room, in the queue (KON-3503) or on the disk: it had no effect, and may be repeated. */
    static boolean lacksRoom(KontorException refusal) {
        return refusal.code().equals("KON-3503") || refusal.code().equals(DISK_FULL);
    }

    /**
     * The same store for people, whose lists and figures may take long. Where reads wait for each other, the business does not wait
     * for theirs.
     */
    default Store forPeople() {
        return this;
    }

    // --- shapes

    /** How many runs are read in order to be counted. */
    int MOST_READ = 100;

    /** One page of a list; the cursor is null at its end. */
    record Page<T>(List<T> items, @Nullable String cursor) {}

    /**
     * How many there are.
     *
     * @param count how many were counted
     * @param more whether there are more
     */
    record Counted(long count, boolean more) {}

    /**
     * What is made of many rows.
     *
     * @param function of what
     * @param field the field whose values are taken, null for a count
     * @param by the field by whose values rows are grouped, null for one group
     */
    record Aggregation(
            Function function,
            @Nullable String field,
            @Nullable String by) {
        public Aggregation {
            if ((function == Function.COUNT) != (field == null)) {
                throw new IllegalArgumentException(function + " of " + field);
            }
        }

        /** What is made of the values. */
        public enum Function {
            COUNT,
            SUM,
            MIN,
            MAX
        }
    }

    /**
     * A figure.
     *
     * @param group the value of the grouping field as a text, null where it has none or nothing is grouped
     * @param value the figure; null for the least or greatest of no values
     */
    record Figure(@Nullable String group, java.math.@Nullable BigDecimal value) {}

    /**
     * A value of a unique field, claimed for an entity.
     *
     * @param noun the entity's noun
     * @param field the field
     * @param value the value as text
     * @param id the entity
     * @param version the version at which the entity has the value, or has it no more
     */
    record Claim(String noun, String field, String value, String id, long version) {}

    /** A row and how near it is: the cosine of the angle, 1 at most. */
    record Scored(EntityRow row, double score) {}

    /** A row. */
    record EntityRow(String id, EntityState entity) {}

    /** A run or a delayed message that is due: exactly one of the two is given. */
    record Due(Instant at, @Nullable String run, @Nullable Message message) {}

    /** A run that waits for a message. */
    record Waiting(String run, int step, int shard, Map<String, String> equals, Instant since, String type) {}

    /**
     * A message in the log.
     *
     * @param position its place in the log, growing
     * @param message the message
     * @param runs its runs
     */
    record LoggedMessage(long position, Message message, List<RunBrief> runs) {}

    /** A run in one line. */
    record RunBrief(
            String id,
            String rule,
            RunState state,
            @Nullable JsonNode result,
            Outcome.@Nullable Refused error) {
        /** A run that nothing went wrong with. */
        public RunBrief(String id, String rule, RunState state, @Nullable JsonNode result) {
            this(id, rule, state, result, null);
        }
    }

    /** A run with its steps. */
    record RunWithSteps(
            RunRecord run, List<StepRecord> steps, @Nullable Cause cause) {}

    /** A schedule, its last ticks, how many were skipped because a run was still going on, and who paused and resumed it, newest first. */
    record ScheduleRow(String rule, boolean paused, List<Tick> ticks, long skipped, List<ScheduleChange> changes) {
        /** One that nobody has paused. */
        public ScheduleRow(String rule, boolean paused, List<Tick> ticks) {
            this(rule, paused, ticks, 0, List.of());
        }
    }

    /** A tick that was run. */
    record Tick(
            Instant tick, @Nullable String run, @Nullable RunState state) {}
}
