package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.Slot;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/** A shard's rows within a batch: it reads from what is {@link Known}, and puts both there and into the {@link Changes}. */
final class ShardAccess implements RowAccess<SQLException> {
    private final int shard;
    private final int shards;
    private final Known known;
    private final Changes changes;
    private Head head;

    ShardAccess(int shard, int shards, Head head, Known known, Changes changes) {
        this.shard = shard;
        this.shards = shards;
        this.head = head;
        this.known = known;
        this.changes = changes;
    }

    // --- reading

    @Override
    public Head head() {
        return head;
    }

    @Override
    public long version(String noun, String id) throws SQLException {
        return Objects.requireNonNullElse(
                known.versions.get(new Known.Entity(known.table(noun).number(), id)), 0L);
    }

    @Override
    public boolean hasMessage(String source, String id) throws SQLException {
        return known.messages.get(new MessageReads.Identity(source, id)) != null;
    }

    @Override
    public boolean isPending(String source, String id) throws SQLException {
        return Objects.requireNonNullElse(known.messages.get(new MessageReads.Identity(source, id)), false);
    }

    @Override
    public boolean hasRun(String id) throws SQLException {
        return known.runExists.get(id) != null;
    }

    @Override
    public RunRecord run(String id) throws SQLException {
        var run = known.runs.get(id);
        if (run == null) {
            throw WriteConflicts.unknown("run", id);
        }
        return run;
    }

    @Override
    public @Nullable StepRecord step(String run, int index) throws SQLException {
        return known.steps.get(new RunReads.Step(run, index));
    }

    @Override
    public StoredSchedule schedule(String rule) throws SQLException {
        return known.slots.get(SlotKey.schedule(shard, rule)) instanceof Slot.Schedule slot
                ? slot.schedule()
                : StoredSchedule.NONE;
    }

    // --- entities, messages and runs

    @Override
    public void putHead(Head last) {
        head = last;
    }

    @Override
    public void putEntity(Stored stored, boolean overwritten) {
        var table = known.table(stored.noun());
        known.versions.put(
                new Known.Entity(table.number(), stored.id()), stored.after().version());
        changes.entities.add(table, stored);
    }

    @Override
    public void addCaused(Stored.Caused caused) {
        append(
                null,
                caused.message(),
                caused.pending(),
                Ids.shard(caused.message().subject(), shards));
    }

    @Override
    public void addMessage(Message message, List<RunRecord> runs) {
        append(null, message, true, shard);
        addRuns(message.source(), message.id(), runs);
    }

    @Override
    public void addMessageAt(long position, Message message, boolean pending, List<RunRecord> runs) {
        append(position, message, true, shard);
        if (!pending) {
            addRuns(message.source(), message.id(), runs);
        }
    }

    private void append(@Nullable Long position, Message message, boolean pending, int owner) {
        known.messages.put(MessageReads.Identity.of(message), pending);
        changes.log.append(position, message, pending, owner);
    }

    @Override
    public void addRuns(String source, String message, List<RunRecord> runs) {
        var identity = new MessageReads.Identity(source, message);
        known.messages.put(identity, false);
        for (var run : runs) {
            known.runExists.put(run.id(), true);
            known.runs.put(run.id(), run);
        }
        changes.log.dispatch(identity, runs);
    }

    @Override
    public void putRun(RunRecord run) {
        known.runs.put(run.id(), run);
        changes.log.move(run);
    }

    @Override
    public void putSteps(String run, Collection<StepRecord> steps) {
        for (var step : steps) {
            var key = new RunReads.Step(run, step.index());
            known.steps.put(key, step);
            changes.log.put(key, step);
        }
    }

    // --- slots

    @Override
    public void putWatermark(int from, long sequence) {
        changes.slots.raise(shard, new Slot.Lane(from, sequence, 0));
    }

    @Override
    public void putEnvelope(ShardEvent.Posted posted) {
        changes.slots.post(shard, posted);
    }

    @Override
    public void deleteEnvelopes(int to, long upTo) {
        changes.slots.raise(shard, new Slot.Lane(to, 0, upTo));
    }

    private void put(SlotKey.Kind kind, String name, int step, @Nullable Slot slot) {
        var key = new SlotKey(shard, kind, name, step);
        known.slots.put(key, slot);
        changes.slots.put(key, slot);
    }

    @Override
    public void putDelayed(Message message, Instant due) {
        put(SlotKey.Kind.DELAYED, message.id(), 0, new Slot.Delayed(new DelayedMessage(message, due)));
    }

    @Override
    public void deleteDelayed(String message) {
        put(SlotKey.Kind.DELAYED, message, 0, null);
    }

    @Override
    public void putWait(ShardEvent.Awaiting wait) {
        put(SlotKey.Kind.WAIT, wait.run(), wait.step(), new Slot.Wait(wait.in(shard)));
    }

    @Override
    public void fileWait(String run, int step, WaitAddress address) throws SQLException {
        if (known.slots.get(SlotKey.waiting(shard, run, step)) instanceof Slot.Wait(var wait)
                && wait.address() == null) {
            put(SlotKey.Kind.WAIT, run, step, new Slot.Wait(wait.at(address)));
        }
    }

    @Override
    public void deleteWait(String run, int step) {
        put(SlotKey.Kind.WAIT, run, step, null);
    }

    @Override
    public void putEach(String run, int step, EachState state) {
        put(SlotKey.Kind.EACH, run, step, new Slot.Each(new OpenEach(run, step, state)));
    }

    @Override
    public void deleteEach(String run, int step) {
        put(SlotKey.Kind.EACH, run, step, null);
    }

    @Override
    public void putFlow(FlowRow row) {
        put(SlotKey.Kind.FLOW, row.name(), 0, new Slot.Flow(row));
    }

    @Override
    public void deleteFlow(String name) {
        put(SlotKey.Kind.FLOW, name, 0, null);
    }

    @Override
    public void putSchedule(String rule, StoredSchedule schedule) {
        put(SlotKey.Kind.SCHEDULE, rule, 0, new Slot.Schedule(rule, schedule));
    }
}
