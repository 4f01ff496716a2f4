package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.message.SubjectKeys;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.sqlite.SqlConnection;

/** Gives their own data to the messages and packed steps that refer to the events of one entity, before those are deleted. */
final class EventCopies {
    private final WriterTables tables;
    private final SqlConnection db;
    private final List<Derived> messages;

    private record Derived(long position, String id, long event) {}

    EventCopies(WriterTables tables, String entity) throws SQLException {
        this.tables = tables;
        this.db = tables.db;
        long first = SubjectKeys.first(entity);
        this.messages = db.list(
                "SELECT position, id, event FROM k_message WHERE about >= ? AND about < ? AND event IS NOT NULL",
                row -> new Derived(row.getLong(1), row.getString(2), row.getLong(3)),
                first,
                first + SubjectKeys.PER_SUBJECT);
    }

    void detachFrom(long event) throws SQLException {
        for (var message : messages) {
            if (message.event() == event) {
                copyInto(message);
            }
        }
        long run = db.number("SELECT r.run FROM k_event e JOIN k_run r ON r.id = e.run WHERE e.event = ?", event);
        if (run != 0) {
            RunSteps.packWithout(tables, run, event);
        }
    }

    private void copyInto(Derived message) throws SQLException {
        var event = db.first(
                        "SELECT " + RowMappers.EVENT + " FROM k_event WHERE event = ?",
                        RowMappers::event,
                        message.event())
                .orElseThrow();
        db.update(
                "UPDATE k_message SET data = ?, hash = ?, cause = ?, event = NULL WHERE position = ?",
                EntityTable.readChange(db, message.event()),
                PackedColumns.hash(event.hash()),
                PackedColumns.cause(event.cause(), message.id()),
                message.position());
    }
}
