package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/** Collects what one write does to runs and their steps, so that a run that ends is written in one statement, with its steps. */
final class RunChanges {
    private final WriterTables tables;
    private final EncodedWrite encoded;
    private final Map<String, Change> changes = new LinkedHashMap<>(4);

    private static final class Change {
        final List<StepText> steps = new ArrayList<>(2);

        @Nullable
        RunRecord run;

        boolean isNew;

        @Nullable
        Message message;

        NavigableMap<Integer, StepText> addStepsTo(NavigableMap<Integer, StepText> earlier) {
            steps.forEach(step -> earlier.put(step.index(), step));
            return earlier;
        }
    }

    RunChanges(WriterTables tables, EncodedWrite encoded) {
        this.encoded = encoded;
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

    void put(String run, StepText step) {
        of(run).steps.add(step);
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
        var recent = change.isNew ? new TreeMap<Integer, StepText>() : tables.stepRows.take(known.row());
        if (change.run != null && change.run.state().ended()) {
            writeEnd(known, change, recent, encoded.packed(change.run.id()));
            return;
        }
        writeRun(known, change, null);
        tables.steps.put(known.row(), change.steps, recent != null && recent.isEmpty());
        if (recent != null) {
            tables.stepRows.put(known.row(), change.addStepsTo(recent));
        }
    }

    /** Moves the steps of a run into its row, if they fit. The recent ones are null if the writer has forgotten them. */
    private void writeEnd(
            RunTable.Known known,
            Change change,
            @Nullable NavigableMap<Integer, StepText> recent,
            EncodedWrite.@Nullable PackedRun prepared)
            throws SQLException {
        boolean mayHaveRows = recent == null || !recent.isEmpty();
        var earlier = recent == null ? readSteps(known) : recent;
        var packed = earlier == null ? null : pack(known, change.addStepsTo(earlier), prepared);
        writeRun(known, change, packed);
        if (packed == null) {
            tables.steps.put(known.row(), change.steps, false);
        } else if (mayHaveRows) {
            tables.steps.delete(known.row());
        }
    }

    private void writeRun(RunTable.Known known, Change change, byte @Nullable [] packed) throws SQLException {
        var run = change.run;
        if (run != null && change.isNew) {
            tables.runs.insert(known, run, change.message, result(run, known), packed);
        } else if (run != null) {
            tables.runs.update(known, run, result(run, known), packed);
        }
    }

    /** Returns the stored steps of a run; null if they are too large to be packed. */
    private @Nullable NavigableMap<Integer, StepText> readSteps(RunTable.Known known) throws SQLException {
        tables.steps.catchUp(known.row());
        var steps = known.hasPackedSteps() ? RunSteps.packed(tables.db, known.row()) : new TreeMap<Integer, StepText>();
        return RunSteps.addRows(tables.db, known.row(), steps) ? steps : null;
    }

    /** Returns null if the run has no steps, or too many bytes. */
    private byte @Nullable [] pack(
            RunTable.Known known, NavigableMap<Integer, StepText> steps, EncodedWrite.@Nullable PackedRun prepared)
            throws SQLException {
        int size = RunSteps.size(steps.values());
        return size == 0 || size > PackedColumns.MAX_BYTES ? null : RunSteps.pack(tables, steps, known, prepared);
    }

    // The answer to a command often repeats it.
    private @Nullable Object result(RunRecord run, RunTable.Known known) throws SQLException {
        var text = run.result() == null ? null : Json.text(run.result());
        return text == null || text.length() < Deflation.WORTHWHILE_BYTES
                ? text
                : PackedColumns.json(text, tables.deflation, tables.messages.data(known.message()));
    }
}
