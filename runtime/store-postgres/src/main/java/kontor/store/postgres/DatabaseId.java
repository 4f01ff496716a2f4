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
