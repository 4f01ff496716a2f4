package kontor.testkit.memory;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/** A shard's rows in the tables in memory. */
final class MemoryRows implements RowAccess<RuntimeException> {
    private final MemoryTables tables;
    private final int shard;
    private final int shards;
    private final MemoryShard own;

    MemoryRows(MemoryTables tables, int shard, int shards) {
        this.tables = tables;
        this.shard = shard;
        this.shards = shards;
        this.own = tables.shard(shard);
    }

    @Override
    public Head head() {
        return new Head(own.sequence, own.epoch);
    }

    @Override
    public long version(String noun, String id) {
        var row = tables.entities.get(noun, id);
        return row == null ? 0 : row.state.version();
    }

    @Override
    public boolean hasMessage(String source, String id) {
        return tables.messages.has(source, id);
    }

    @Override
    public boolean isPending(String source, String id) {
        var message = tables.messages.get(source, id);
        return message != null && message.pending;
    }

    @Override
    public boolean hasRun(String id) {
        return tables.runs.has(id);
    }

    @Override
    public RunRecord run(String id) {
        return tables.runs.require(id).run;
    }

    @Override
    public @Nullable StepRecord step(String run, int index) {
        return tables.runs.require(run).step(index);
    }

    @Override
    public StoredSchedule schedule(String rule) {
        return tables.schedules.get(rule);
    }

    @Override
    public void putHead(Head head) {
        own.sequence = head.sequence();
        own.epoch = head.epoch();
    }

    @Override
    public void putEntity(Stored stored, boolean overwritten) {
        tables.entities.apply(stored);
        if (stored.after().deleted()) {
            tables.embeddings.drop(stored.noun(), stored.id());
        }
    }

    @Override
    public void addCaused(Stored.Caused caused) {
        tables.messages.append(caused.message(), Ids.shard(caused.message().subject(), shards), caused.pending());
    }

    @Override
    public void addMessage(Message message, List<RunRecord> runs) {
        var logged = tables.messages.append(message, shard, false);
        runs.forEach(run -> tables.runs.insert(run, logged));
    }

    @Override
    public void addRuns(String source, String message, List<RunRecord> runs) {
        var logged = Objects.requireNonNull(tables.messages.get(source, message));
        logged.pending = false;
        runs.forEach(run -> tables.runs.insert(run, logged));
    }

    @Override
    public void putRun(RunRecord run) {
        tables.runs.move(run);
    }

    @Override
    public void putSteps(String run, Collection<StepRecord> steps) {
        tables.runs.steps(run, steps);
    }

    @Override
    public void putWatermark(int from, long sequence) {
        own.taken.merge(from, sequence, Math::max);
    }

    @Override
    public void putEnvelope(ShardEvent.Posted posted) {
        own.posted(posted);
    }

    @Override
    public void deleteEnvelopes(int to, long upTo) {
        own.delivered(to, upTo);
    }

    @Override
    public void putDelayed(Message message, Instant due) {
        own.delayed.put(message.id(), new DelayedMessage(Copies.of(message, Message.class), due));
    }

    @Override
    public void deleteDelayed(String message) {
        own.delayed.remove(message);
    }

    @Override
    public void putWait(ShardEvent.Awaiting wait) {
        tables.waits.put(wait.run() + "." + wait.step(), wait.in(shard));
    }

    @Override
    public void fileWait(String run, int step, WaitAddress address) {
        tables.waits.computeIfPresent(run + "." + step, (_, wait) -> wait.address() == null ? wait.at(address) : wait);
    }

    @Override
    public void deleteWait(String run, int step) {
        tables.waits.remove(run + "." + step);
    }

    @Override
    public void putEach(String run, int step, EachState state) {
        own.each.put(run + "." + step, new OpenEach(run, step, Copies.of(state, EachState.class)));
    }

    @Override
    public void deleteEach(String run, int step) {
        own.each.remove(run + "." + step);
    }

    @Override
    public void putFlow(FlowRow row) {
        own.flow.put(row.name(), Copies.of(row, FlowRow.class));
    }

    @Override
    public void deleteFlow(String name) {
        own.flow.remove(name);
    }

    @Override
    public void putSchedule(String rule, StoredSchedule schedule) {
        tables.schedules.put(shard, rule, schedule);
    }
}
