package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of {@code k_step}. Most runs end, and so delete their rows, before the tables are next committed. The rows of a run that
 * has none in the table are therefore only logged, and are inserted when the table is read or committed.
 */
public final class StepTable {
    private static final String PUT =
            "INSERT OR REPLACE INTO k_step(run, step, kind, target, hash, request, outcome, started, ended,"
                    + " attempts) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String DELETE = "DELETE FROM k_step WHERE run = ?";

    private final SqlConnection db;

    /** By run and index, the rows that are in the log and not in the table. The table has no other row of these runs. */
    private final Map<Long, Map<Integer, StepText>> postponed = new LinkedHashMap<>();

    StepTable(SqlConnection db) {
        this.db = db;
    }

    /** Adds or replaces rows. {@code areFirst} promises that the run has had none so far. */
    void put(long run, Collection<StepText> steps, boolean areFirst) throws SQLException {
        for (var step : steps) {
            if (areFirst || postponed.containsKey(run)) {
                db.record(PUT, values(run, step));
                postponed.computeIfAbsent(run, _ -> new HashMap<>(4)).put(step.index(), step);
            } else {
                db.update(PUT, values(run, step));
            }
        }
    }

    private static @Nullable Object[] values(long run, StepText step) {
        return new @Nullable Object[] {
            run,
            step.index(),
            step.kind(),
            step.target(),
            step.hash(),
            step.request(),
            step.outcome(),
            TimeColumns.of(step.startedAt()),
            TimeColumns.of(step.endedAt()),
            step.attempts()
        };
    }

    /** Deletes all rows of a run. */
    void delete(long run) throws SQLException {
        if (postponed.remove(run) == null) {
            db.update(DELETE, run);
        } else {
            db.record(DELETE, run);
        }
    }

    /** Inserts a run's postponed rows, before they are read. */
    void catchUp(long run) throws SQLException {
        var steps = postponed.remove(run);
        if (steps != null) {
            insert(run, steps.values());
        }
    }

    /** Inserts all postponed rows. This must precede a commit, and any statement on the table that does not pass this class. */
    public void catchUp() throws SQLException {
        for (var run : postponed.entrySet()) {
            insert(run.getKey(), run.getValue().values());
        }
        postponed.clear();
    }

    private void insert(long run, Collection<StepText> steps) throws SQLException {
        for (var step : steps) {
            db.updateUnrecorded(PUT, values(run, step));
        }
    }

    /** Forgets the postponed rows after a rollback, which executes the statements of the log in full. */
    void clear() {
        postponed.clear();
    }
}
