package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.store.spi.Diagnosis;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sequences that number the rows of tables. Logical replication copies the rows, and leaves the sequences at their start. */
final class Sequences {
    private static final Logger LOG = LoggerFactory.getLogger(Sequences.class);
    private static final List<Numbered> ALL = List.of(
            new Numbered("message", "message_position"),
            new Numbered("run", "run_order"),
            new Numbered("slot", "slot_position_seq"));

    private record Numbered(String table, String sequence) {
        String highest() {
            return "(SELECT coalesce(max(position), 0) FROM {schema}." + table + ")";
        }

        /** Returns the rest of a query that has a row if the next number is not above those in the table. */
        String ifBehind() {
            return " FROM {schema}." + sequence + " WHERE last_value + is_called::int <= " + highest();
        }
    }

    private Sequences() {}

    // The table is read as of the statement's start, so what other nodes draw meanwhile never makes a sequence look
    // behind.
    private static List<Numbered> behind(Session session) throws SQLException {
        var behind = new ArrayList<Numbered>();
        for (var one : ALL) {
            session.first("SELECT" + one.ifBehind(), _ -> one).ifPresent(behind::add);
        }
        return behind;
    }

    /** Raises the sequences that are behind their tables. Other nodes may be writing. */
    static void raise(Database database) {
        for (var one : database.read(Sequences::behind)) {
            var _ = database.read(session -> Writers.despiteLocks(session, _ -> raise(session, one)));
            LOG.warn(
                    "the sequence {} was behind its table, as after logical replication, and is raised",
                    one.sequence());
        }
    }

    // Without the lock, a writer could draw a higher number between the comparison and the change.
    private static int raise(Session session, Numbered one) throws SQLException {
        return Database.transaction(
                session,
                _ -> session.update("SET LOCAL lock_timeout = '2s'; LOCK TABLE {schema}." + one.table()
                        + " IN SHARE ROW EXCLUSIVE MODE;" + " SELECT setval('{schema}." + one.sequence() + "', "
                        + one.highest() + ")" + one.ifBehind()));
    }

    /** Returns a failed check for each sequence that is behind. */
    static List<Diagnosis> examine(Session session) throws SQLException {
        return behind(session).stream()
                .map(one -> Diagnosis.failed(
                        ServerChecks.CHECK,
                        "the sequence " + one.sequence() + " is behind the table " + one.table()
                                + ", as after logical replication",
                        "start a node or run ./kontor schema, which raises it"))
                .toList();
    }
}
