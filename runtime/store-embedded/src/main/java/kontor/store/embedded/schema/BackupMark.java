package kontor.store.embedded.schema;

import java.sql.SQLException;
import kontor.store.embedded.sqlite.SqlConnection;

/**
 * Ties the tables to their continuous backup, in {@code k_meta}.
 *
 * @param store the random id that a store shares with its copies; empty if it never had a backup
 * @param offset the backup's position at sequence number 0 of the log
 * @param session the id of the last log, if all its changes were recorded and nothing has opened the store since; otherwise 0
 */
public record BackupMark(String store, long offset, long session) {
    private static final String STORE = "backup store";
    private static final String OFFSET = "backup offset";
    private static final String SESSION = "backup session";
    private static final String CLOSED = "backup closed";
    private static final String TIME = "backup time";

    /** Reads the mark before a start changes anything. {@code log} is the id of the tables' log, which is empty after a clean close. */
    public static BackupMark read(SqlConnection db, String log) throws SQLException {
        var session = SqliteSchema.getMeta(db, SESSION);
        // Every start of every release begins another log and writes another marker.
        var isUnbroken = log.isEmpty() ? SqliteSchema.getMeta(db, CLOSED).equals(walMarker(db)) : log.equals(session);
        return new BackupMark(
                SqliteSchema.getMeta(db, STORE),
                number(SqliteSchema.getMeta(db, OFFSET)),
                isUnbroken ? number(session) : 0);
    }

    private static long number(String text) {
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    private static String walMarker(SqlConnection db) throws SQLException {
        return Long.toString(db.number("PRAGMA user_version"));
    }

    public void write(SqlConnection db) throws SQLException {
        SqliteSchema.putMeta(db, STORE, store);
        SqliteSchema.putMeta(db, OFFSET, Long.toString(offset));
        SqliteSchema.putMeta(db, SESSION, Long.toString(session));
    }

    /** Records that the tables may get changes of which the backup does not learn. */
    public static void breakOff(SqlConnection db) throws SQLException {
        db.update("DELETE FROM k_meta WHERE name IN (?, ?)", SESSION, CLOSED);
    }

    public static void close(SqlConnection db) throws SQLException {
        SqliteSchema.putMeta(db, CLOSED, walMarker(db));
    }

    /** Returns a time at which the tables were the store's newest state. */
    public static long time(SqlConnection db) throws SQLException {
        return number(SqliteSchema.getMeta(db, TIME));
    }

    public static void putTime(SqlConnection db, long time) throws SQLException {
        SqliteSchema.putMeta(db, TIME, Long.toString(time));
    }
}
