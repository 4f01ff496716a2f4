package kontor.store.postgres;

import java.sql.SQLException;

/**
 * Identifies the tables of a store by their server, database and object id. A physical standby shares all three with its primary. A
 * dump that is loaded anywhere, even into the same database, differs in at least one.
 */
final class DatabaseId {
    private static final String TABLE =
            "SELECT d.oid || '/' || c.oid, has_function_privilege('pg_control_system()', 'EXECUTE')"
                    + " FROM pg_database d, pg_class c WHERE d.datname = current_database() AND c.oid = '{schema}.store'::regclass";

    private record Found(String id, boolean mayAskServer) {}

    private DatabaseId() {}

    /**
     * Kontor creates the key of {@code shard} before the table {@code step}, and a dump creates it after all tables and rows. A node that
     * has run since has left a row that is younger than the key. A negative age means that billions of transactions have passed.
     */
    static boolean isUnusedDump(Session session) throws SQLException {
        return session.first("""
                SELECT 1 FROM pg_constraint k WHERE k.conrelid = '{schema}.shard'::regclass AND k.contype = 'p'
                  AND k.oid > '{schema}.step'::regclass::oid AND age(k.xmin) >= 0
                  AND NOT EXISTS (SELECT FROM {schema}.shard s WHERE age(s.xmin) < age(k.xmin))""", _ -> true).isPresent();
    }

    static String of(Session session) throws SQLException {
        var table = session.first(TABLE, row -> new Found(Session.text(row, 1), row.getBoolean(2)))
                .orElseThrow();
        var server = table.mayAskServer()
                ? session.first("SELECT system_identifier::text FROM pg_control_system()", row -> Session.text(row, 1))
                        .orElseThrow()
                : "";
        return server + "/" + table.id();
    }
}
