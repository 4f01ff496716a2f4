package kontor.store.postgres;

import java.util.List;
import java.util.stream.Collectors;

/** A store's schema that is created once and emptied for each test, because creating its tables and indexes takes longer than most tests. */
final class PreparedSchema {
    private static final String TABLES =
            "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'r' AND relnamespace = '{schema}'::regnamespace";

    private final PostgresSettings settings = Schemas.fresh();
    private final List<String> own;

    PreparedSchema() {
        Schemas.open(settings).close();
        own = Schemas.query(settings, TABLES);
    }

    /** Returns the settings of a store without nouns and data. Its previous user must have closed it. */
    PostgresSettings emptied(int shards) {
        var tables = Schemas.query(settings, TABLES).stream()
                .filter(table -> !table.endsWith(".store"))
                .map(table -> own.contains(table) ? "DELETE FROM " + table + ";" : "DROP TABLE " + table + " CASCADE;")
                .collect(Collectors.joining());
        Schemas.query(settings, tables + """
                ALTER SEQUENCE {schema}.message_position RESTART;
                INSERT INTO {schema}.shard SELECT generate_series(0, %1$d - 1), 0, 0, 0, 0;
                UPDATE {schema}.store SET shards = %1$d, id = gen_random_uuid() RETURNING id""".formatted(shards));
        return settings;
    }
}
