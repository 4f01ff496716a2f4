package kontor.testkit.memory;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.Slot;
import kontor.kernel.backend.SlotAccess;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** A shard's rows in the tables in memory. */
final class MemoryRows extends SlotAccess<RuntimeException> {
    private final MemoryTables tables;

    MemoryRows(MemoryTables tables, int shard) {
        super(shard);
        this.tables = tables;
    }

    @Override
    protected <T extends Slot> @Nullable T slot(Class<T> kind, String name) {
        return tables.slots.get(shard, kind, name);
    }

    @Override
    protected void putSlot(String name, Slot slot) {
        tables.slots.put(shard, name, slot);
    }

    @Override
    protected void deleteSlot(Class<? extends Slot> kind, String name) {
        tables.slots.delete(shard, kind, name);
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
    public void putEntity(Stored stored, boolean overwritten) {
        tables.entities.apply(stored);
    }

    @Override
    public void addCaused(Stored.Caused caused) {
        tables.messages.append(
                caused.message(), Ids.shard(caused.message().subject(), tables.shards), caused.pending());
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
}
