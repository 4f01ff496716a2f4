package kontor.testkit.memory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.TreeMap;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jspecify.annotations.Nullable;

/** Runs and their steps, in the order in which they were started. */
final class RunRows {
    private final SequencedMap<String, Row> rows = new LinkedHashMap<>();
    private long last;

    /** A run with its steps and its message. */
    static final class Row {
        final long position;
        final MessageLog.Row message;
        RunRecord run;

        /** As JSON, because most steps are never read. */
        private final TreeMap<Integer, byte[]> steps = new TreeMap<>();

        Row(long position, RunRecord run, MessageLog.Row message) {
            this.position = position;
            this.run = run;
            this.message = message;
        }

        ActiveRun active(int lastStep) {
            return new ActiveRun(run, message.message, stepsUpTo(lastStep));
        }

        List<StepRecord> steps() {
            return stepsUpTo(Integer.MAX_VALUE);
        }

        private List<StepRecord> stepsUpTo(int last) {
            return steps.headMap(last, true).values().stream()
                    .map(json -> Wire.read(json, StepRecord.class))
                    .toList();
        }

        @Nullable
        StepRecord step(int index) {
            var json = steps.get(index);
            return json == null ? null : Wire.read(json, StepRecord.class);
        }

        void put(StepRecord step) {
            steps.put(step.index(), Wire.write(step, StepRecord.class));
        }
    }

    @Nullable
    Row get(String run) {
        return rows.get(run);
    }

    SequencedCollection<Row> all() {
        return rows.sequencedValues();
    }

    void insert(RunRecord run, MessageLog.Row message) {
        rows.put(run.id(), new Row(++last, copy(run), message));
        message.runs.add(run.id());
    }

    // Not copied through its JSON as a whole, which does not distinguish a missing result from a null one.
    private static RunRecord copy(RunRecord run) {
        var result = run.result() == null ? null : Json.parseOwn(Json.text(run.result()));
        return run.with(run.state(), run.endedAt(), run.wakeAt(), run.error(), result);
    }

    void remove(String run) {
        rows.remove(run);
    }

    Row require(String run) {
        return Objects.requireNonNull(rows.get(run), run);
    }

    void move(RunRecord run) {
        require(run.id()).run = copy(run);
    }

    void steps(String run, Collection<StepRecord> steps) {
        steps.forEach(require(run)::put);
    }
}
