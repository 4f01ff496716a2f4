package kontor.store.postgres;

import java.sql.SQLException;

/** The tables of {@link PostgresKeys}. */
final class KeyTables {
    static final int FORMAT = 1;

    private static final String TABLES = """
            CREATE TABLE {schema}.person_keys_root(one boolean PRIMARY KEY DEFAULT true CHECK (one), format int NOT NULL, root bytea NOT NULL);
            CREATE TABLE {schema}.person_keys(name text COLLATE "C" PRIMARY KEY, key bytea);
            ALTER TABLE {schema}.person_keys ALTER key SET STATISTICS 0;
            CREATE TABLE {schema}.person_keys_links(person text COLLATE "C", message text COLLATE "C", PRIMARY KEY (person, message))""";

    private KeyTables() {}

    static boolean exist(Session session, String schema) throws SQLException {
        return session.first(
                        "SELECT FROM pg_tables WHERE schemaname = ? AND tablename = 'person_keys_root'",
                        _ -> true,
                        schema)
                .isPresent();
    }

    /** Creates the tables unless they exist. It needs a transaction. */
    static void create(Session session, String schema) throws SQLException {
        Tables.lock(session);
        if (exist(session, schema)) {
            return;
        }
        // IF NOT EXISTS would need the right to create schemas.
        if (session.first("SELECT FROM pg_namespace WHERE nspname = ?", _ -> true, schema)
                .isEmpty()) {
            session.update("CREATE SCHEMA {schema}");
        }
        session.update(TABLES);
    }
}
