package kontor.store.embedded.sqlite;

import java.util.Set;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Tells which of SQLite's errors come from the disk. */
public final class DiskErrors {
    /** No space, a quota, or a file size limit. SQLite does not tell the last two from any other failed write. */
    private static final Set<SQLiteErrorCode> FAILED_WRITES = Set.of(
            SQLiteErrorCode.SQLITE_FULL, SQLiteErrorCode.SQLITE_IOERR_WRITE, SQLiteErrorCode.SQLITE_IOERR_SHMSIZE);

    private static final Set<SQLiteErrorCode> PRIMARY_CODES = Set.of(
            SQLiteErrorCode.SQLITE_FULL,
            SQLiteErrorCode.SQLITE_IOERR,
            SQLiteErrorCode.SQLITE_CANTOPEN,
            SQLiteErrorCode.SQLITE_READONLY);

    private DiskErrors() {}

    /** Returns whether a write has failed, and can be repeated. A failed fsync is different, even for lack of space: it may lose earlier writes. */
    public static boolean isFailedWrite(Throwable failure) {
        return failure instanceof SQLiteException sqlite && FAILED_WRITES.contains(sqlite.getResultCode());
    }

    /** Returns whether the disk has failed in any way, as opposed to a lock, a statement or a file's content. */
    public static boolean isOfDisk(Throwable failure) {
        // The low byte is the primary result code.
        return failure instanceof SQLiteException sqlite
                && PRIMARY_CODES.contains(SQLiteErrorCode.getErrorCode(sqlite.getResultCode().code & 0xff));
    }
}
