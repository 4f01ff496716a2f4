package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Consumer;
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
    final ShardTable shards;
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
        this.shards = new ShardTable(db);
        this.runs = new RunTable(db);
        this.steps = new StepTable(db);
        this.entities = new EntityTable(db);
        this.lag = lag;
        this.vectors = new VectorTable(db, vectorListener);
    }

    /** Executes the statements that have only been logged so far. */
    public void catchUp() throws SQLException {
        steps.catchUp();
        shards.catchUp();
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
        shards.clear();
        stepRows.clear();
        lag.discardUnlogged();
    }
}
