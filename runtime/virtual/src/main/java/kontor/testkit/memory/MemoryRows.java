package kontor.testkit.memory;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.Slot;
import kontor.kernel.backend.SlotAccess;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** A shard's rows in the tables in memory. */
final class MemoryRows extends SlotAccess<RuntimeException> {
    private final MemoryTables tables;

    MemoryRows(MemoryTables tables, int shard) {
        super(shard, tables.shards);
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
    protected Logged logged(String source, String id) {
        var message = tables.messages.get(source, id);
        if (message == null) {
            return Logged.ABSENT;
        }
        return message.pending ? Logged.PENDING : Logged.DISPATCHED;
    }

    @Override
    protected @Nullable RunRecord findRun(String id) {
        var row = tables.runs.get(id);
        return row == null ? null : row.run;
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
    protected void append(Message message, int owner, boolean pending) {
        tables.messages.append(message, owner, pending);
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
