package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;

/** The tables of a store, but those of nouns. */
final class Tables {
    /** The version of the tables' layout and of what they hold. */
    static final int FORMAT = 1;

    /** The statements that make an empty store. Text that is compared or sorted has the collation "C". */
    static final List<String> ALL = List.of(
            "CREATE TABLE {schema}.store(format int NOT NULL, shards int NOT NULL, id uuid NOT NULL)",
            PostgresRoster.TABLE);

    private Tables() {}

    /** Creates the schema and its tables, unless they exist. Several nodes may do so at once. */
    static void create(Database database, int shards) {
        database.transaction(session -> {
            lock(session);
            if (session.query(
                            "SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename = 'store'",
                            _ -> true,
                            database.settings().schema())
                    .isEmpty()) {
                session.update("CREATE SCHEMA IF NOT EXISTS {schema}");
                session.update(String.join(";", ALL));
                session.update("INSERT INTO {schema}.store VALUES (?, ?, gen_random_uuid())", FORMAT, shards);
            }
            return true;
        });
    }

    /** Waits until no other transaction changes the schema's tables, and keeps them out until this one ends. */
    static void lock(Session session) throws SQLException {
        session.update("SELECT pg_advisory_xact_lock(hashtextextended(?, 0))", "kontor " + session.quotedSchema());
    }
}
