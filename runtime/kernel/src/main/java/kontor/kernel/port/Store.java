package kontor.kernel.port;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The storage port, in four parts. {@code StoreContract} in the testkit specifies what each implementation must do.
 *
 * <p>No method blocks: stages complete on the store's own threads. A failed stage carries a
 * {@link kontor.sdk.KontorException} whose code begins with {@code KON-3}. Reads see every write whose stage has
 * completed.
 */
public interface Store extends ShardStore, EntityStore, Queries, Maintenance {
    /** The code of a write that finds the disk full. */
    String DISK_FULL = "KON-3505";

    /** Whether a write was refused for lack of room, in the queue (KON-3503) or on the disk: it had no effect, and may be repeated. */
    static boolean lacksRoom(KontorException refusal) {
        return Code.STORE_OVERLOADED.is(refusal.code()) || refusal.code().equals(DISK_FULL);
    }

    /**
     * Returns a view of the store for interactive queries, whose lists and aggregates may be slow. In a store whose
     * reads queue, the business does not wait behind these.
     */
    default Store forPeople() {
        return this;
    }

    // --- shapes

    /** The maximum number of runs that are read in order to count them. */
    int MOST_READ = 100;

    /** One page of a list; the cursor is null at its end. */
    record Page<T>(List<T> items, @Nullable String cursor) {

        /** Streams the items of all pages. The first page is requested without a cursor. */
        @ApiStatus.Internal
        public static <T> Stream<T> all(Function<@Nullable String, Page<T>> pages) {
            return Stream.iterate(
                            Optional.of(pages.apply(null)),
                            Optional::isPresent,
                            page -> page.map(Page::cursor).map(cursor -> pages.apply(cursor)))
                    .flatMap(page -> page.orElseThrow().items().stream());
        }
    }

    /**
     * A bounded count.
     *
     * @param count the number counted
     * @param more whether there are more
     */
    record Counted(long count, boolean more) {}

    /**
     * An aggregation over rows.
     *
     * @param function the aggregate function
     * @param field the field that is aggregated; null for a count
     * @param by the field by which rows are grouped; null for a single group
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

        /** An aggregate function. */
        public enum Function {
            COUNT,
            SUM,
            MIN,
            MAX
        }
    }

    /**
     * The result of an aggregation for one group.
     *
     * @param group the value of the grouping field as text; null if it has no value or there is no grouping
     * @param value the result; null for the minimum or maximum of no values
     */
    record Figure(@Nullable String group, java.math.@Nullable BigDecimal value) {}

    /**
     * A value of a unique field, claimed for an entity.
     *
     * @param noun the entity's noun
     * @param field the field
     * @param value the value as text
     * @param id the entity
     * @param version the version at which the entity gains or loses the value
     */
    record Claim(String noun, String field, String value, String id, long version) {}

    /** A row and its cosine similarity, at most 1. */
    record Scored(EntityRow row, double score) {}

    /** A row. */
    record EntityRow(String id, EntityState entity) {}

    /** A run or a delayed message that is due; exactly one of the two is set. */
    record Due(Instant at, @Nullable String run, @Nullable Message message) {
        private static final int SMALL_BYTES = 256;

        /** Drops the payload of a delayed message, unless it is too small to be worth a read. */
        @ApiStatus.Internal
        public static Message outline(Message message) {
            return Sizes.of(message.data()) <= SMALL_BYTES
                    ? message
                    : message.as(message.type(), MissingNode.getInstance()).identifiedBy("");
        }

        /** Whether a message has lost its payload to {@link #outline}. */
        @ApiStatus.Internal
        public static boolean isOutline(Message message) {
            return message.data().isMissingNode();
        }

        /** Returns the delayed message with an id. */
        @ApiStatus.Internal
        public static Optional<Message> find(List<Due> timers, String id) {
            return timers.stream()
                    .map(Due::message)
                    .filter(Objects::nonNull)
                    .filter(message -> message.id().equals(id))
                    .findFirst();
        }
    }

    /** A run that waits for a message. A wait that an earlier version stored has no address until its shard starts. */
    record Waiting(
            String run,
            int step,
            int shard,
            Map<String, String> equals,
            Instant since,
            String type,
            @Nullable WaitAddress address) {
        /** Creates a wait without an address. */
        public Waiting(String run, int step, int shard, Map<String, String> equals, Instant since, String type) {
            this(run, step, shard, equals, since, type, null);
        }

        /** Returns this wait at an address. */
        public Waiting at(WaitAddress other) {
            return new Waiting(run, step, shard, equals, since, type, other);
        }
    }

    /**
     * A message in the log.
     *
     * @param position its position in the log, which increases with each message
     * @param message the message
     * @param runs its runs
     */
    record LoggedMessage(long position, Message message, List<RunBrief> runs) {}

    /** A summary of a run. */
    record RunBrief(
            String id,
            String rule,
            RunState state,
            @Nullable JsonNode result,
            Outcome.@Nullable Refused error) {
        /** A run without an error. */
        public RunBrief(String id, String rule, RunState state, @Nullable JsonNode result) {
            this(id, rule, state, result, null);
        }
    }

    /** A run with its steps. */
    record RunWithSteps(
            RunRecord run, List<StepRecord> steps, @Nullable Cause cause) {}

    /**
     * A schedule with its last ticks, the number of ticks skipped because a run was still open, and its pauses and
     * resumptions, newest first.
     */
    record ScheduleRow(String rule, boolean paused, List<Tick> ticks, long skipped, List<ScheduleChange> changes) {
        /** A schedule that was never paused. */
        public ScheduleRow(String rule, boolean paused, List<Tick> ticks) {
            this(rule, paused, ticks, 0, List.of());
        }
    }

    /** A tick that was run. */
    record Tick(
            Instant tick, @Nullable String run, @Nullable RunState state) {}
}
