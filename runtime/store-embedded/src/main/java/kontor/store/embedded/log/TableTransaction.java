package kontor.store.embedded.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.embedded.sqlite.WalCheckpointer;
import kontor.store.embedded.table.WriterTables;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * The SQLite transaction in which log entries are applied to the tables. It stays open across many entries, so that a page is written
 * once for all of them. It retains those entries until it commits, and replays them after a rollback.
 */
final class TableTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(TableTransaction.class);
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MAX_BYTES = 2 * 1024 * 1024;

    private final SqlConnection db;
    private final WriterTables tables;
    private final LogFile log;
    private final WalCheckpointer checkpointer;
    private final ChangeListener listener;
    private final BooleanSupplier closing;
    private final List<ByteBuffer> entries = new ArrayList<>();
    private long bytes;
    private long sequence;
    private long deadline;

    /** The {@link WriterTables#savepoint} as of the last entry. */
    private int savepoint;

    private boolean open;
    private boolean rolledBack;
    private volatile @Nullable String blockedReason;

    TableTransaction(
            WriterTables tables,
            LogFile log,
            WalCheckpointer checkpointer,
            ChangeListener listener,
            BooleanSupplier closing) {
        this.listener = listener;
        this.db = tables.db;
        this.tables = tables;
        this.log = log;
        this.checkpointer = checkpointer;
        this.closing = closing;
    }

    /** Returns why the transaction cannot begin, or null if it can. */
    @Nullable
    String blockedReason() {
        return blockedReason;
    }

    /** Returns the nanoseconds until the next commit is due. */
    long nanosLeft() {
        return open || !entries.isEmpty() ? deadline - System.nanoTime() : Long.MAX_VALUE;
    }

    boolean isLarge() {
        return bytes > MAX_BYTES;
    }

    /** Ensures that the transaction is open and contains all entries of the log. */
    void open() throws SQLException {
        if (open) {
            return;
        }
        deadline = System.nanoTime() + MAX_NANOS;
        lock();
        checkpointer.writeMarkerIfNeeded();
        if (rolledBack) {
            for (var entry : entries) {
                LoggedStatements.replay(entry, db);
            }
            tables.rollBackTo(savepoint);
            rolledBack = false;
        }
        open = true;
    }

    /** Like {@link #open}, and also executes the statements that have only been logged so far. */
    void openComplete() throws SQLException {
        open();
        tables.catchUp();
    }

    /**
     * Takes the write lock. A reader that finds the WAL index being changed holds that lock for a moment, or longer if its thread has to
     * wait for a core. Another program that has opened the file may hold it for longer still.
     */
    private void lock() throws SQLException {
        while (true) {
            try {
                db.execPrepared("BEGIN IMMEDIATE");
                blockedReason = null;
                return;
            } catch (SQLiteException e) {
                // The low byte is the primary result code; the rest only says which kind of SQLITE_BUSY it is.
                if ((e.getResultCode().code & 0xff) != SQLiteErrorCode.SQLITE_BUSY.code || closing.getAsBoolean()) {
                    throw e;
                }
                blockedReason =
                        "another connection holds the write lock of kontor.db; pending writes continue once it releases the lock";
                LOG.warn("nothing can be written for {} ms: {}", Sqlite.WRITER_BUSY_TIMEOUT_MILLIS, blockedReason);
            }
        }
    }

    /** Appends the statements since the last entry to the log, as the next entry. */
    void log(LoggedStatements statements) throws IOException {
        var entry = log.append(sequence + 1, statements.bytes());
        sequence++;
        listener.durable(sequence, entry.duplicate());
        entries.add(entry);
        bytes += statements.size();
        savepoint = tables.savepoint();
        tables.lag.logged();
    }

    /** Commits the logged entries to the tables. */
    void commit() throws SQLException {
        commit(sequence);
    }

    /** Also commits unlogged changes. They use up a sequence number, so that no later entry is ever replayed without them. */
    void commitUnlogged(LoggedStatements statements) throws SQLException {
        commit(sequence + 1);
        listener.durable(sequence, statements.bytes());
    }

    private void commit(long reached) throws SQLException {
        openComplete();
        LogReplay.putSequence(db, reached);
        listener.committing(db);
        db.execPrepared("COMMIT");
        open = false;
        sequence = reached;
        entries.clear();
        bytes = 0;
        savepoint = 0;
        log.applied();
        tables.vectors.committed();
        tables.lag.caughtUp();
    }

    /** Rolls back everything since the last entry. */
    void rollBack() {
        open = false;
        rolledBack = true;
        deadline = System.nanoTime() + MAX_NANOS;
        try {
            db.closeStatements();
            db.setBusyTimeout(Sqlite.WRITER_BUSY_TIMEOUT_MILLIS);
            db.exec("ROLLBACK");
        } catch (SQLException e) {
            // After most errors SQLite has already rolled back.
            LOG.debug("nothing to roll back", e);
        }
    }
}
