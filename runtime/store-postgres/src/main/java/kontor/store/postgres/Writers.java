package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import kontor.sdk.spi.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions of all nodes' writers that are in progress. Each holds a shared advisory lock from before it draws its first position,
 * which excludes nobody and makes it visible in {@code pg_locks}.
 */
final class Writers {
    private static final String KEY = "'{schema}.message_position'::regclass";
    /** The expression that marks a transaction as a writer's. */
    static final String ENTER = "pg_advisory_xact_lock_shared(" + KEY + "::int, 0)";

    private static final String HELD = " locktype = 'advisory' AND objsubid = 2 AND classid = " + KEY
            + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";
    private static final Logger LOG = LoggerFactory.getLogger(Writers.class);
    private static final Backoff BACKOFF = Backoff.ofMillis(2, 250);

    private static final int MOST_ATTEMPTS = 10;

    private Writers() {}

    /**
     * Returns a position up to which no message can appear any more, and which covers all that were written before the call. Positions are
     * drawn before the commit, so a higher one may be visible first. It waits for the transactions that are open, not for later ones.
     */
    static long settledPosition(Session session, long known, Duration patience) throws SQLException {
        long drawn = session.first("SELECT last_value FROM {schema}.message_position", row -> row.getLong(1))
                .orElseThrow();
        var open = drawn <= known ? new ArrayList<String>() : new ArrayList<>(open(session));
        long start = System.nanoTime();
        for (int looks = 1; !open.isEmpty(); looks++) {
            var pause = BACKOFF.pause(looks);
            if (System.nanoTime() - start > patience.toNanos()) {
                throw new SQLException(
                        "a node's commit has been under way for " + patience.toSeconds() + " s", "08000");
            }
            if (pause.equals(BACKOFF.longest())) {
                endFrozen(session);
            }
            LockSupport.parkNanos(pause.toNanos());
            open.retainAll(open(session));
        }
        return drawn;
    }

    /**
     * Begins a transaction that draws no positions, but locks rows that a writer or the next owner of a shard needs. {@link #endFrozen}
     * may end it, and readers of the log do not wait for it. Its queries use the indexes that have their order.
     */
    static void beginUpkeep(Session session) throws SQLException {
        session.update(Session.UNSORTED + "SELECT pg_advisory_xact_lock_shared(" + KEY + "::int, 1)");
    }

    /** Repeats a transaction for a while if it fails on a lock, which may be that of a frozen node. */
    static <T> T despiteLocks(Session session, Database.Work<T> transaction) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                return transaction.with(session);
            } catch (SQLException e) {
                if (!Failures.isLocked(e) || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
                endFrozen(session);
            }
        }
    }

    private static List<String> open(Session session) throws SQLException {
        return session.query(
                "SELECT virtualtransaction FROM pg_locks WHERE objid = 0 AND" + HELD, row -> row.getString(1));
    }

    /**
     * Ends the sessions of writers that have stopped in the middle of a transaction, and so frees their locks. No timeout of the server
     * covers a statement that has half arrived. A role may end its own sessions.
     */
    static void endFrozen(Session session) throws SQLException {
        var ended = session.query(
                "SELECT pid, pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE objid <= 1 AND"
                        + HELD
                        + " AND usename = session_user AND wait_event_type = 'Client'"
                        + " AND query_start < clock_timestamp() - interval '2 seconds'",
                row -> row.getInt(1));
        if (!ended.isEmpty()) {
            LOG.warn("a node has stopped in the middle of a transaction; its session {} was ended", ended);
        }
    }
}
