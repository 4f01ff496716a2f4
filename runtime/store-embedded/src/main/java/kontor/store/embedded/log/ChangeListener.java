package kontor.store.embedded.log;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import kontor.store.embedded.sqlite.SqlConnection;

/** Follows every change of the tables, on the writer's thread. */
public interface ChangeListener {
    ChangeListener NONE = new ChangeListener() {};

    /** Receives a log entry, or the statements of an unlogged commit, when it is durable and not yet acknowledged. It must not throw. */
    default void durable(long sequence, ByteBuffer statements) {}

    /** Called in the transaction of the tables, just before its commit. */
    default void committing(SqlConnection db) throws SQLException {}

    /** Called after the last change of a store that is closed cleanly. */
    default void closing(SqlConnection db) throws SQLException {}
}
