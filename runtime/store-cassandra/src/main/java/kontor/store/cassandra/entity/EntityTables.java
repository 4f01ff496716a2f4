package kontor.store.cassandra.entity;

import java.util.List;

/** The tables that all nouns share. */
public final class EntityTables {
    /** Creates the index of events by run, which an older store lacks. */
    public static final String INDEX_OF_RUNS = "CREATE INDEX IF NOT EXISTS k_event_run ON k_event (run) USING 'sai'";

    private EntityTables() {}

    /** Returns the statements that create the tables. */
    public static List<String> ddl() {
        return List.of(
                "CREATE TABLE IF NOT EXISTS k_column(noun text, field text, kind text, name text, key text,"
                        + " ready boolean, PRIMARY KEY (noun, field))",
                "CREATE TABLE IF NOT EXISTS k_event(noun text, id text, part int, version bigint, time text, kind text,"
                        + " change text, cause text, run text, step int, request text, hash text,"
                        + " PRIMARY KEY ((noun, id, part), version))",
                INDEX_OF_RUNS,
                "CREATE TABLE IF NOT EXISTS k_count(noun text, shard int, total bigint, PRIMARY KEY (noun, shard))");
    }
}
