package kontor.store.postgres;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes to tables that earlier versions do not notice, so that they need no new format. One that meets a lock, such as that of a dump,
 * holds up neither the start nor the other nodes: it is left to the next attempt.
 */
final class Adjustments {
    private static final Logger LOG = LoggerFactory.getLogger(Adjustments.class);

    private static final Set<String> LEFT_FOR_LATER = Set.of(
            Code.POSTGRES_RIGHT_MISSING.toString(), Code.POSTGRES_READ_ONLY.toString(), Code.READ_TOO_SLOW.toString());

    /** Statements within a transaction. */
    interface Change {
        void with(Session session) throws SQLException;
    }

    private Adjustments() {}

    /** Brings the tables of a store up to date. */
    static void ofStore(Database database) {
        attempt(
                database,
                "the table store has no replica identity, so it cannot be updated while it is published",
                Adjustments::identifyStore);
        unsample(database, "claim", "value", "text COLLATE \"C\"");
        unsample(database, "slot", "digest", "bigint");
        addSubjectColumns(database);
    }

    // One table at a time, so that there is no deadlock with a writer.
    private static void addSubjectColumns(Database database) {
        for (var index : AddedIndex.SUBJECTS) {
            var change = Objects.requireNonNull(Tables.SUBJECT_COLUMNS.get(index.table()));
            if (!database.read(index::hasColumn)
                    && !attempt(database, "searches by subject read all messages", session -> session.update(change))) {
                return;
            }
        }
    }

    // Unlike a primary key, this does not collide with a restore that is still adding its constraints.
    static void identifyStore(Session session) throws SQLException {
        if (session.first(
                        "SELECT FROM pg_class WHERE oid = '{schema}.store'::regclass AND relreplident <> 'f'",
                        _ -> true)
                .isPresent()) {
            session.update("ALTER TABLE {schema}.store REPLICA IDENTITY FULL");
        }
    }

    /** Keeps a column out of the planner's statistics, whose samples would outlive an erasure. Returns whether it is out. */
    static boolean unsample(Database database, String table, String column, String type) {
        var otherwise = "the planner's statistics may keep erased values of " + table + "." + column;
        return attempt(database, otherwise, session -> {
            var isSampled = session.first(
                            """
                    SELECT FROM pg_attribute WHERE attrelid = ('{schema}.' || ?)::regclass AND attname = ?
                      AND attstattarget IS DISTINCT FROM 0
                    UNION ALL SELECT FROM pg_stats WHERE schemaname = ? AND tablename = ? AND attname = ?""", _ -> true, table, column, database.settings().schema(), table, column)
                    .isPresent();
            if (isSampled) {
                // Only a change of type removes an existing sample. To the same type, it rewrites nothing.
                session.update("ALTER TABLE {schema}.%1$s ALTER %2$s TYPE %3$s, ALTER %2$s SET STATISTICS 0"
                        .formatted(table, column, type));
            }
        });
    }

    /** Returns whether a change is made. If it is not, the log says why, and what follows from that. */
    static boolean attempt(Database database, String otherwise, Change change) {
        try {
            return database.attempt(session -> Database.transaction(session, _ -> {
                session.update("SET LOCAL lock_timeout = '2s'; SET LOCAL statement_timeout = '10s'");
                change.with(session);
                return true;
            }));
        } catch (SQLException e) {
            var failure = Failures.of(e, database.settings());
            if (Failures.isOutage(e) && !LEFT_FOR_LATER.contains(failure.code())) {
                throw failure;
            }
            LOG.warn("{} {}: {}. The next start tries again", Code.TABLE_NOT_ADJUSTED, otherwise, failure.getMessage());
            return false;
        }
    }
}
