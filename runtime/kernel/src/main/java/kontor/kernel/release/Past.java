package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import org.jspecify.annotations.Nullable;

/**
 * The record of a store, as a backtest and a forecast read it: directly, or from a node over HTTP. Calls block. A time of null
 * means the present. Internal.
 */
public interface Past {
    /**
     * The store at the moment of the call.
     *
     * @param now the time on the clock, or that of the newest message if it is later
     * @param keptSince retention may have deleted earlier messages
     */
    record Overview(Instant now, Instant keptSince, int shards, List<Store.ScheduleRow> schedules) {}

    /** A message of the log with its runs. */
    record Entry(long position, Message message, List<Run> runs) {}

    /** A run with its steps. */
    record Run(RunRecord run, List<StepRecord> steps) {}

    /** A run that was open at some time, with the progress of the {@code each} that it is in at present. */
    record Open(OpenRun run, @Nullable EachState each) {}

    Overview overview();

    /** Returns a page of the messages since a time, newest first. Those of one type come without their runs. */
    Page<Entry> log(@Nullable String type, Instant since, @Nullable String cursor);

    /** Returns a page of the runs that were open at a time, and maybe some that began just after it. It may be empty before the end. */
    Page<Open> open(@Nullable Instant at, @Nullable String cursor);

    /** Returns the delayed messages of a shard that are due until a time. */
    List<Due> delayed(int shard, Instant until);

    /** Returns an entity as it was before a time; {@link EntityState#NONE} also if the store does not have its noun. */
    EntityState entity(String noun, String id, @Nullable Instant at);

    /** Returns a page of the events of an entity after a version. */
    List<EntityEvent> history(String noun, String id, long after);

    /** Returns a page of the rows that match at present, as they were before a time. A condition that the store cannot test matches all. */
    Page<EntityRow> rows(String noun, JsonNode where, @Nullable Instant at, @Nullable String cursor);

    /** Returns the id of the entity that has claimed a unique value. */
    Optional<String> claimant(String noun, String field, String value);
}
