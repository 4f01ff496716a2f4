package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.entity.Stored;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the writes that are in the log but not yet committed to the tables, and the reads that wait for them. The writer records the ids
 * that it touches, so that a read of any other single row need not wait.
 */
public final class TableLag {
    /** The id that is touched whenever a row of {@code k_wait} changes. */
    public static final String WAITS = "\0waits";

    private final Set<String> touched = ConcurrentHashMap.newKeySet();
    private final Map<Key, Stored> entities = new ConcurrentHashMap<>();

    /** The entities of the batch that is not durable yet; only the writer sees them. */
    private final Map<Key, Stored> unlogged = new HashMap<>();

    private final Runnable wakeWriter;
    private List<WaitingRead> reads = new ArrayList<>();
    private List<WaitingRead> briefReads = new ArrayList<>();
    private boolean behind;

    private record Key(int noun, String id) {}

    /** How a read gets to see every write that has been acknowledged so far. */
    public enum Wait {
        /** It starts at once, because no such write concerns it. */
        NONE,
        /** The writer first tries to answer it in its own transaction. It must be safe to begin it twice. */
        BRIEFLY,
        /** It starts once the tables are committed. */
        FOR_COMMIT
    }

    /** A read that waits for the tables. */
    public interface WaitingRead {
        /** Starts the read, because the tables have caught up. */
        void start();

        /** Runs the read in the writer's own transaction, because it is brief or the tables cannot catch up now. An error of SQLite may end that transaction. */
        void runOn(SqlConnection writer) throws SQLException;

        void fail(Throwable cause);
    }

    public TableLag(Runnable wakeWriter) {
        this.wakeWriter = wakeWriter;
    }

    // --- for readers

    /** Returns whether the tables may lack a change of the message or run with this id. */
    public boolean touches(String id) {
        return touched.contains(id);
    }

    /** Returns the last durable write of an entity if the tables may lack it, or else null. */
    @Nullable
    public Stored entity(SqliteNounTable table, String id) {
        return entities.get(new Key(table.number(), id));
    }

    /** Starts a read, now or after its wait. */
    public void await(WaitingRead read, Wait wait) {
        if (wait != Wait.NONE && hold(read, wait)) {
            wakeWriter.run();
        } else {
            read.start();
        }
    }

    private synchronized boolean hold(WaitingRead read, Wait wait) {
        return behind && (wait == Wait.BRIEFLY ? briefReads : reads).add(read);
    }

    // --- for the writer

    void touch(String id) {
        touched.add(id);
    }

    void touch(SqliteNounTable table, Stored stored) {
        unlogged.put(new Key(table.number(), stored.id()), stored);
    }

    void discardUnlogged() {
        unlogged.clear();
    }

    /** Called when the batch is durable, just before it is acknowledged. */
    public synchronized void logged() {
        behind = true;
        entities.putAll(unlogged);
        unlogged.clear();
    }

    /** Whether a read waits for a commit. */
    public synchronized boolean hasReads() {
        return !reads.isEmpty();
    }

    public synchronized List<WaitingRead> takeReads() {
        var taken = reads;
        reads = new ArrayList<>();
        taken.addAll(takeBriefReads());
        return taken;
    }

    public synchronized List<WaitingRead> takeBriefReads() {
        var taken = briefReads;
        briefReads = new ArrayList<>();
        return taken;
    }

    /** Called when the tables have committed all writes. */
    public void caughtUp() {
        synchronized (this) {
            behind = false;
        }
        touched.clear();
        entities.clear();
        unlogged.clear();
        takeReads().forEach(WaitingRead::start);
    }
}
