package kontor.kernel.rows;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one shard in a store. It only reads, puts and deletes: {@link RowChanges} decides on the changes, and
 * does all its reads first.
 *
 * @param <X> the store's exception type
 */
public interface RowAccess<X extends Exception> {
    /** The shard's last record, and the epoch that wrote it; both 0 before the first. */
    record Head(long sequence, long epoch) {}

    // --- reading

    Head head() throws X;

    /** An entity's version, 0 if it has no row. */
    long version(String noun, String id) throws X;

    boolean hasMessage(String source, String id) throws X;

    /** Whether adding a message that the store has fails by itself, and undoes the whole write. That saves a read for each message. */
    default boolean refusesStoredMessages() {
        return false;
    }

    /** Whether a message still waits for its runs. */
    boolean isPending(String source, String id) throws X;

    boolean hasRun(String id) throws X;

    /** Reads a run that exists. */
    RunRecord run(String id) throws X;

    /** Reads a step of a run that exists. May return null for a step that already has its outcome. */
    @Nullable
    StepRecord step(String run, int index) throws X;

    StoredSchedule schedule(String rule) throws X;

    // --- writing

    void putHead(Head head) throws X;

    /** Adds an entity's event, and puts its row unless a later write of the same record has {@code overwritten} that. */
    void putEntity(Stored stored, boolean overwritten) throws X;

    /** Adds a message that an entity has caused. */
    void addCaused(Stored.Caused caused) throws X;

    /** Adds a message and its runs. */
    void addMessage(Message message, List<RunRecord> runs) throws X;

    /** Adds a message of another store, at the position that {@code ArchiveRows.positionAfter} has chosen. */
    default void addMessageAt(long position, Message message, boolean pending, List<RunRecord> runs) throws X {
        if (pending) {
            addCaused(new Stored.Caused(message, true));
        } else {
            addMessage(message, runs);
        }
    }

    /** Adds the runs of a pending message, which is then no longer pending. */
    void addRuns(String source, String message, List<RunRecord> runs) throws X;

    void putRun(RunRecord run) throws X;

    void putSteps(String run, Collection<StepRecord> steps) throws X;

    /** Raises the watermark of another shard's envelopes. */
    void putWatermark(int from, long sequence) throws X;

    void putEnvelope(ShardEvent.Posted posted) throws X;

    void deleteEnvelopes(int to, long upTo) throws X;

    void putDelayed(Message message, Instant due) throws X;

    void deleteDelayed(String message) throws X;

    void putWait(ShardEvent.Awaiting wait) throws X;

    /** Gives a wait that has none an address. A store that keeps no addresses does nothing. */
    default void fileWait(String run, int step, WaitAddress address) throws X {}

    void deleteWait(String run, int step) throws X;

    void putEach(String run, int step, EachState state) throws X;

    void deleteEach(String run, int step) throws X;

    void putFlow(FlowRow row) throws X;

    void deleteFlow(String name) throws X;

    void putSchedule(String rule, StoredSchedule schedule) throws X;
}
