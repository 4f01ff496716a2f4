package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.CommitWatch;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that the database has all that this process relies on. Each transaction leaves a {@link CommitMark}, and commits only if the
 * marks of those before it are there. A row that another process has written is {@linkplain #confirmed relied on} once a mark covers it.
 */
final class CommitMarks implements CommitWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CommitMarks.class);
    private static final String TABLE = """
            CREATE TABLE IF NOT EXISTS {schema}.commit_mark(id uuid PRIMARY KEY, number bigint NOT NULL, written timestamptz NOT NULL)
              WITH (fillfactor = 20, vacuum_truncate = false)""";

    /** The schema that the marks are in. */
    interface Origin {
        /** Throws unless the address leads to all of this schema's tables, so that nothing concludes from a restore that is under way. */
        void requireWhole(Session session) throws SQLException;

        /** Writes again what the process can of the lost commits. */
        default void salvage(Session session) throws SQLException {}
    }

    /** A read that passes on the {@link CommitMark#WRITER} of each row. */
    interface Read<T> {
        T with(LongConsumer writers) throws SQLException;
    }

    private record Watched(Database database, Origin origin) {}

    // Transactions that run at the same time have different rows, so that none waits for another.
    private final Deque<UUID> freeRows = new ConcurrentLinkedDeque<>();
    private final AtomicLong numbers = new AtomicLong();
    private final ReentrantLock concluding = new ReentrantLock();
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    /** The marks that no later one has found, which together stand for all. */
    private volatile List<CommitMark> newest = List.of();

    private volatile @Nullable Watched watched;

    /** Creates the table if it is missing, and deletes the rows of processes that have long ended. It needs a transaction. */
    static void prepare(Session session) throws SQLException {
        if (session.first("SELECT WHERE to_regclass('{schema}.commit_mark') IS NULL", _ -> true)
                .isPresent()) {
            Tables.lock(session);
            session.update(TABLE);
        }
        session.update("""
                DELETE FROM {schema}.commit_mark WHERE id IN (SELECT id FROM {schema}.commit_mark
                  WHERE written < now() - interval '1 year' FOR UPDATE SKIP LOCKED)""");
    }

    /** Begins to leave marks. Until then, as in a command that only examines a store, commits and reads are plain ones. */
    void watch(Database database, Origin origin) {
        watched = new Watched(database, origin);
    }

    boolean watches(PostgresSettings settings) {
        var own = watched;
        return own != null && own.database().settings().place().equals(settings.place());
    }

    /** Runs the last statements of a transaction and commits it, in one round trip. Returns the rows of the last that has a result. */
    <T> List<T> commit(Session session, Sql statements, Session.Reader<T> reader) throws SQLException {
        if (watched == null) {
            return session.query(Sql.of(statements, "COMMIT"), reader);
        }
        var row = Objects.requireNonNullElseGet(freeRows.poll(), UUID::randomUUID);
        var before = newest;
        try {
            return session.results(Sql.of(statements, mark(row, before), ";COMMIT"), results -> {
                replace(before, Session.last(results, CommitMark::read).getFirst());
                freeRows.push(row);
                return Session.last(results.subList(0, results.size() - 1), reader);
            });
        } catch (SQLException e) {
            // A transaction without an answer may still hold the row's lock.
            if (!Failures.isOutage(e)) {
                freeRows.push(row);
            }
            throw e;
        }
    }

    // Without the earlier marks the number is NULL, which fails the transaction.
    private Sql mark(UUID row, List<CommitMark> before) {
        return Sql.of(
                "INSERT INTO {schema}.commit_mark VALUES (",
                Sql.value(row),
                ", CASE WHEN ",
                arePresent(before),
                " THEN ",
                Sql.value(numbers.incrementAndGet()),
                " END, now()) ON CONFLICT (id) DO UPDATE SET number = excluded.number, written = excluded.written"
                        + " RETURNING " + CommitMark.COLUMNS);
    }

    private static Sql arePresent(List<CommitMark> marks) {
        var rows = new Unnest("id uuid, number bigint");
        marks.forEach(mark -> rows.add(mark.row(), mark.number()));
        return Sql.of(
                "NOT EXISTS (SELECT FROM ",
                rows.sql(),
                " WHERE u.number > coalesce((SELECT m.number FROM {schema}.commit_mark m WHERE m.id = u.id), 0))");
    }

    private synchronized void replace(List<CommitMark> found, CommitMark next) {
        newest = Stream.concat(newest.stream().filter(mark -> !found.contains(mark)), Stream.of(next))
                .toList();
    }

    /**
     * Returns a read whose rows are on the synchronous standby, and whose loss this process will notice. A restarted primary, or one whose
     * wait was cancelled, shows rows that the standby lacks. A row that no mark covers therefore costs a commit.
     */
    <T> T confirmed(Session session, Read<T> read) throws SQLException {
        for (boolean isLast = false; ; isLast = true) {
            var writers = new ArrayList<Long>();
            var result = read.with(writers::add);
            if (watched == null || writers.stream().allMatch(this::covers)) {
                return result;
            }
            Database.atomically(session, List.of());
            // Behind a pooler, the commit may have reached another server than the first read.
            if (isLast) {
                return result;
            }
        }
    }

    /** Returns the first row of a query, {@linkplain #confirmed confirmed}. Its last column is the {@link CommitMark#WRITER}. */
    <T> Optional<T> confirmedRow(Session session, String sql, Session.Reader<T> reader, Object... values)
            throws SQLException {
        return confirmed(
                session,
                writers -> session.first(
                        sql,
                        row -> {
                            writers.accept(row.getLong(row.getMetaData().getColumnCount()));
                            return reader.read(row);
                        },
                        values));
    }

    private boolean covers(long transaction) {
        return newest.stream().anyMatch(mark -> mark.covers(transaction));
    }

    @Override
    public void check() {
        var own = watched;
        if (own != null) {
            var _ = own.database().read(this::check);
        }
    }

    /** Refused with KON-3807 if marks are lost. Returns true. */
    boolean check(Session session) throws SQLException {
        var own = watched;
        if (own != null && !arePresent(session)) {
            conclude(own, new Session(session.connection(), session.quotedSchema()));
        }
        return true;
    }

    private boolean arePresent(Session session) throws SQLException {
        try {
            return session.query(Sql.of("SELECT ", arePresent(newest)), row -> row.getBoolean(1))
                    .getFirst();
        } catch (SQLException e) {
            if (Failures.state(e).equals("42P01")) {
                return false;
            }
            throw e;
        }
    }

    private void conclude(Watched own, Session session) throws SQLException {
        concluding.lock();
        try {
            refuseIfLost();
            // A standby may still be catching up.
            ServerChecks.refuseReadOnly(session);
            own.origin().requireWhole(session);
            if (!arePresent(session)) {
                own.origin().salvage(session);
                lose();
                refuseIfLost();
            }
        } finally {
            concluding.unlock();
        }
    }

    /** Records that commits are lost. */
    void lose() {
        var own = watched;
        if (own != null && !lost.isDone()) {
            var loss = own.database().settings().place()
                    + " has lost commits, as when a standby that is behind is promoted or a backup is restored";
            LOG.error("{} {}", Code.COMMITS_LOST, loss);
            lost.complete(loss);
        }
    }

    void refuseIfLost() {
        if (lost.isDone()) {
            throw new KontorException(
                    Code.COMMITS_LOST,
                    lost.resultNow() + ". The node starts again from what is there; retry with the same id");
        }
    }

    @Override
    public CompletionStage<String> lost() {
        return lost;
    }
}
