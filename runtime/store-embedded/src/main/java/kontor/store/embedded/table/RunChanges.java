package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/** Collects what one write does to runs and their steps, so that a run that ends is written in one statement, with its steps. */
final class RunChanges {
    private final WriterTables tables;
    private final Map<String, Change> changes = new LinkedHashMap<>(4);

    private static final class Change {
        final List<StepText> steps = new ArrayList<>(2);

        @Nullable
        RunRecord run;

        boolean isNew;

        @Nullable
        Message message;
    }

    RunChanges(WriterTables tables) {
        this.tables = tables;
    }

    /** Adds a run of the message at a position. The message is null if an earlier write has stored it. */
    void add(RunRecord run, long position, @Nullable Message message) {
        tables.runs.reserve(run, position);
        var change = of(run.id());
        change.run = run;
        change.isNew = true;
        change.message = message;
    }

    void move(RunRecord run) {
        of(run.id()).run = run;
    }

    void put(String run, Collection<StepRecord> steps) {
        var change = of(run);
        steps.forEach(step -> change.steps.add(StepText.of(step)));
    }

    private Change of(String run) {
        return changes.computeIfAbsent(run, _ -> new Change());
    }

    void write() throws SQLException {
        for (var change : changes.entrySet()) {
            write(tables.runs.require(change.getKey()), change.getValue());
        }
    }

    private void write(RunTable.Known known, Change change) throws SQLException {
        var run = change.run;
        var packed = run != null && run.state().ended() ? pack(known, change) : null;
        if (run != null && change.isNew) {
            tables.runs.insert(known, run, change.message, result(run, known), packed);
        } else if (run != null) {
            tables.runs.update(known, run, result(run, known), packed);
        }
        if (packed == null) {
            RunSteps.putRows(tables.db, known.row(), change.steps);
        } else if (!change.isNew) {
            RunSteps.deleteRows(tables.db, known.row());
        }
    }

    /** Returns all steps of the run, packed; null if it has none, or too many bytes. */
    private byte @Nullable [] pack(RunTable.Known known, Change change) throws SQLException {
        var steps = known.hasPackedSteps() ? RunSteps.packed(tables.db, known.row()) : new TreeMap<Integer, StepText>();
        if (!change.isNew && !RunSteps.addRows(tables.db, known.row(), steps)) {
            return null;
        }
        change.steps.forEach(step -> steps.put(step.index(), step));
        long size = steps.values().stream().mapToLong(StepText::size).sum();
        return size == 0 || size > PackedColumns.MAX_BYTES
                ? null
                : RunSteps.pack(tables, steps.values(), known.message(), known.longEvents());
    }

    // The answer to a command often repeats it.
    private @Nullable Object result(RunRecord run, RunTable.Known known) throws SQLException {
        var text = run.result() == null ? null : Json.text(run.result());
        return text == null || text.length() < Deflation.WORTHWHILE_BYTES
                ? text
                : PackedColumns.json(text, tables.deflation, tables.messages.data(known.message()));
    }
}
