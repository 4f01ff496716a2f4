package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;
import kontor.kernel.rows.RowAccess;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;

/** All tables on the writer's connection, with their caches. */
public final class WriterTables {
    public final SqlConnection db;
    final MessageTable messages;
    public final RunTable runs;
    public final StepTable steps;
    final EntityTable entities;
    final Map<Integer, RowAccess.Head> heads = new HashMap<>();
    final Deflation deflation = new Deflation();

    /** All steps of open runs that have begun lately, by their indexes. They are also rows of {@link #steps}. */
    final RecentRows<Long, NavigableMap<Integer, StepText>> stepRows =
            new RecentRows<>(steps -> RunSteps.size(steps.values()));

    public final TableLag lag;
    public final VectorTable vectors;

    public WriterTables(
            SqlConnection db, int shards, TableLag lag, Consumer<List<VectorTable.VectorChange>> vectorListener)
            throws SQLException {
        this.db = db;
        this.messages = new MessageTable(db, shards);
        this.runs = new RunTable(db);
        this.steps = new StepTable(db);
        this.entities = new EntityTable(db);
        this.lag = lag;
        this.vectors = new VectorTable(db, vectorListener);
    }

    /** Returns the current point of the transaction, for {@link #rollBackTo}. */
    public int savepoint() {
        return vectors.savepoint();
    }

    /** Resets the caches, after the writes since a savepoint were rolled back. */
    public void rollBackTo(int savepoint) throws SQLException {
        vectors.rollBackTo(savepoint);
        messages.load();
        runs.load();
        steps.clear();
        entities.load();
        heads.clear();
        stepRows.clear();
        lag.discardUnlogged();
    }
}
