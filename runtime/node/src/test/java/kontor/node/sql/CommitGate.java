package kontor.node.sql;

import static kontor.node.change.Operator.await;

import java.sql.Connection;
import java.sql.SQLException;

/** Holds PostgreSQL's transactions that have written to {@code ledger} in the middle of their commit. */
public final class CommitGate implements AutoCloseable {
    private final Database database;
    private final Connection holder;

    /** Closes the gate. */
    public CommitGate(Database database) throws SQLException {
        this.database = database;
        this.holder = database.connect();
        Database.execute(holder, "select pg_advisory_lock(1)");
    }

    /** Creates the table, with the trigger that waits at a gate. */
    public static void createLedger(Database database) {
        database.execute("""
                create table ledger (entry bigserial, invoice text not null);
                create function wait_at_gate() returns trigger language plpgsql as
                    'begin perform pg_advisory_xact_lock_shared(1); return null; end';
                create constraint trigger gate after insert on ledger initially deferred
                    for each row execute function wait_at_gate()""");
    }

    /** The number of commits that wait. */
    public long held() {
        return database.sessions("wait_event = 'advisory' and query = 'COMMIT'");
    }

    public void awaitHeld() {
        await(this::held, count -> count > 0);
    }

    /** Lets the commits through. */
    @Override
    public void close() throws SQLException {
        holder.close();
    }
}
