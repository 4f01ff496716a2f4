package kontor.kernel.backend;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a shard whose {@link Slot}s are one keyed table: three methods stand in for sixteen, and three for six about messages and
 * runs. The embedded store and Cassandra have other tables, and implement {@link RowAccess} directly.
 *
 * @param <X> the store's exception type
 */
public abstract class SlotAccess<X extends Exception> implements RowAccess<X> {
    protected final int shard;

    private final int shards;

    /** The state of a message in the log. */
    public enum Logged {
        ABSENT,
        /** It waits for its runs. */
        PENDING,
        DISPATCHED
    }

    protected SlotAccess(int shard, int shards) {
        this.shard = shard;
        this.shards = shards;
    }

    /** Reads a slot, which the same write may have put. */
    protected abstract <T extends Slot> @Nullable T slot(Class<T> kind, String name) throws X;

    /** Puts a slot, in place of the one with its class and this name. */
    protected abstract void putSlot(String name, Slot slot) throws X;

    /** Deletes a slot, if it exists. */
    protected abstract void deleteSlot(Class<? extends Slot> kind, String name) throws X;

    protected abstract Logged logged(String source, String id) throws X;

    /** Adds a message without runs to the log. If it is pending, the {@code owner} finds it when that shard recovers. */
    protected abstract void append(Message message, int owner, boolean pending) throws X;

    protected abstract @Nullable RunRecord findRun(String id) throws X;

    @Override
    public final boolean hasMessage(String source, String id) throws X {
        return logged(source, id) != Logged.ABSENT;
    }

    @Override
    public final boolean isPending(String source, String id) throws X {
        return logged(source, id) == Logged.PENDING;
    }

    @Override
    public final void addCaused(Stored.Caused caused) throws X {
        append(caused.message(), Ids.shard(caused.message().subject(), shards), caused.pending());
    }

    @Override
    public final void addMessage(Message message, List<RunRecord> runs) throws X {
        append(message, shard, true);
        addRuns(message.source(), message.id(), runs);
    }

    @Override
    public final boolean hasRun(String id) throws X {
        return findRun(id) != null;
    }

    @Override
    public final RunRecord run(String id) throws X {
        return Objects.requireNonNull(findRun(id), id);
    }

    private static String name(Object owner, long number) {
        return owner + "." + number;
    }

    @Override
    public final Head head() throws X {
        var head = slot(Slot.Head.class, "");
        return head == null ? new Head(0, 0) : new Head(head.sequence(), head.epoch());
    }

    @Override
    public final void putHead(Head head) throws X {
        putSlot("", new Slot.Head(head.sequence(), head.epoch()));
    }

    @Override
    public final void putWatermark(int from, long sequence) throws X {
        var lane = lane(from);
        putSlot(Integer.toString(from), new Slot.Lane(from, Math.max(lane.taken(), sequence), lane.sent()));
    }

    private Slot.Lane lane(int peer) throws X {
        return Objects.requireNonNullElse(slot(Slot.Lane.class, Integer.toString(peer)), new Slot.Lane(peer, 0, 0));
    }

    @Override
    public final void putEnvelope(ShardEvent.Posted posted) throws X {
        putSlot(
                name(posted.to(), posted.sequence()),
                new Slot.Posted(new Outgoing(posted.to(), posted.sequence(), posted.envelope())));
    }

    // A lane's sequences have no gaps, so the delivered envelopes are known without a scan.
    @Override
    public final void deleteEnvelopes(int to, long upTo) throws X {
        var lane = lane(to);
        for (long sequence = lane.sent() + 1; sequence <= upTo; sequence++) {
            deleteSlot(Slot.Posted.class, name(to, sequence));
        }
        putSlot(Integer.toString(to), new Slot.Lane(to, lane.taken(), Math.max(lane.sent(), upTo)));
    }

    @Override
    public final void putDelayed(Message message, Instant due) throws X {
        putSlot(message.id(), new Slot.Delayed(new DelayedMessage(message, due)));
    }

    @Override
    public final void deleteDelayed(String message) throws X {
        deleteSlot(Slot.Delayed.class, message);
    }

    @Override
    public final void putWait(ShardEvent.Awaiting wait) throws X {
        putSlot(name(wait.run(), wait.step()), new Slot.Wait(wait.in(shard)));
    }

    @Override
    public final void fileWait(String run, int step, WaitAddress address) throws X {
        var wait = slot(Slot.Wait.class, name(run, step));
        if (wait != null && wait.waiting().address() == null) {
            putSlot(name(run, step), new Slot.Wait(wait.waiting().at(address)));
        }
    }

    @Override
    public final void deleteWait(String run, int step) throws X {
        deleteSlot(Slot.Wait.class, name(run, step));
    }

    @Override
    public final void putEach(String run, int step, EachState state) throws X {
        putSlot(name(run, step), new Slot.Each(new OpenEach(run, step, state)));
    }

    @Override
    public final void deleteEach(String run, int step) throws X {
        deleteSlot(Slot.Each.class, name(run, step));
    }

    @Override
    public final void putFlow(FlowRow row) throws X {
        putSlot(row.name(), new Slot.Flow(row));
    }

    @Override
    public final void deleteFlow(String name) throws X {
        deleteSlot(Slot.Flow.class, name);
    }

    @Override
    public final StoredSchedule schedule(String rule) throws X {
        var found = slot(Slot.Schedule.class, rule);
        return found == null ? StoredSchedule.NONE : found.schedule();
    }

    @Override
    public final void putSchedule(String rule, StoredSchedule schedule) throws X {
        putSlot(rule, new Slot.Schedule(rule, schedule));
    }
}
