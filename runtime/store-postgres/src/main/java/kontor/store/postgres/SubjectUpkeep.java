package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kontor.kernel.message.SubjectKeys;
import kontor.store.sql.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes by subject the rows that an earlier version has written or is still writing, on a thread of its own, and says when searches can
 * use the index. Every node does so; they skip each other's rows.
 */
final class SubjectUpkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SubjectUpkeep.class);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);
    private static final int BATCH = 250;
    /** Each search reads the rows that are not indexed. With more than these, a scan is cheaper. */
    private static final int FEW = 1_000;

    private static final String MESSAGES = " FROM {schema}.message WHERE about = " + SubjectKeys.UNKNOWN;
    private static final String RUNS = " FROM {schema}.run WHERE is_row AND row_key = " + SubjectKeys.UNKNOWN;

    private final Database database;
    private final boolean hasColumns;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kontor-postgres-subjects").unstarted(this::run);
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean isUsable;
    private volatile boolean isClosed;

    SubjectUpkeep(Database database) {
        this.database = database;
        this.hasColumns = AddedIndex.SUBJECTS.stream().allMatch(index -> database.read(index::hasColumn));
        this.isUsable = isBuilt() && lacking(FEW) < FEW;
    }

    /** Whether this node can write the keys. If not, it writes as an earlier version does. */
    boolean hasColumns() {
        return hasColumns;
    }

    boolean isUsable() {
        return isUsable;
    }

    void start() {
        thread.start();
    }

    /** Looks for work now, if the indexes were missing. */
    void wake() {
        if (!isUsable) {
            wakeUps.release();
        }
    }

    private void run() {
        if (isUsable) {
            rest();
        }
        while (!isClosed) {
            try {
                catchUp();
            } catch (RuntimeException e) {
                if (!isClosed) {
                    LOG.warn("older rows could not be indexed by subject; retrying: {}", e.toString());
                }
            }
            rest();
        }
    }

    private void rest() {
        try {
            var _ = wakeUps.tryAcquire(IDLE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            isClosed = true;
        }
    }

    /** Indexes all rows that are not locked. Blocks. */
    void catchUp() {
        if (!isUsable && !isBuilt()) {
            return;
        }
        long done = 0;
        long reported = System.nanoTime() - BETWEEN_REPORTS.toNanos();
        while (!isClosed && lacking(1) > 0) {
            int rows = database.transaction(session -> {
                Writers.beginUpkeep(session);
                return indexMessages(session) + indexRuns(session);
            });
            done += rows;
            if (rows < BATCH) {
                break;
            }
            if (System.nanoTime() - reported >= BETWEEN_REPORTS.toNanos()) {
                LOG.info(
                        "{} older rows are indexed by subject, and at most {} are left; writes continue", done, left());
                reported = System.nanoTime();
            }
        }
        if (!isUsable && !isClosed) {
            isUsable = true;
            LOG.info("the index of subjects is complete");
        }
    }

    private boolean isBuilt() {
        var names = AddedIndex.SUBJECTS.stream().map(AddedIndex::name).toList();
        return names.size()
                == number(Sql.of(
                        "SELECT count(*) FROM pg_index JOIN pg_class i ON i.oid = indexrelid"
                                + " WHERE relnamespace = '{schema}'::regnamespace AND indisvalid AND relname",
                        Session.anyOf(names)));
    }

    private long lacking(int enough) {
        return number(Sql.of("SELECT count(*) FROM (SELECT 1" + MESSAGES + " UNION ALL SELECT 1" + RUNS + " LIMIT "
                + enough + ") r"));
    }

    // Counting would take too long.
    private long left() {
        var span = "(SELECT coalesce(max(position + 0) - min(position + 0) + 1, 0)";
        return number(Sql.of("SELECT " + span + MESSAGES + ") + " + span + RUNS + ")"));
    }

    private long number(Sql sql) {
        return database.read(session -> session.indexed(sql, row -> row.getLong(1)))
                .getFirst();
    }

    private static int indexMessages(Session session) throws SQLException {
        var rows = new Unnest("position bigint, about bigint, holders text");
        session.indexed(next(PackedBodies.EITHER + MESSAGES), row -> {
            var message = PackedBodies.message(row, 2);
            return rows.add(row.getLong(1), SubjectKeys.of(message), SubjectKeys.holders(message));
        });
        return update(session, "message", "about = u.about, holders = u.holders", rows);
    }

    private static int indexRuns(Session session) throws SQLException {
        var rows = new Unnest("position bigint, row_key bigint");
        session.indexed(
                next(RunReads.RUN + RUNS),
                row -> rows.add(
                        row.getLong(1),
                        SubjectKeys.ofRow(PackedBodies.run(row, 2).row())));
        return update(session, "run", "row_key = u.row_key", rows);
    }

    private static Sql next(String columnsAndRows) {
        return Sql.of("SELECT position, " + columnsAndRows + " ORDER BY position + 0 DESC LIMIT " + BATCH
                + " FOR UPDATE SKIP LOCKED");
    }

    private static int update(Session session, String table, String assignments, Unnest rows) throws SQLException {
        return session.update(
                new KeyedChange("{schema}." + table, rows, MessageReads.AT_POSITION).update(assignments, "TRUE"));
    }

    @Override
    public void close() {
        isClosed = true;
        wakeUps.release();
    }
}
