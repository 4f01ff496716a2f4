package kontor.store.postgres;

import java.time.Duration;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The settings of a store on PostgreSQL.
 *
 * @param connections the size of the pool for reads
 * @param timeout how long a connection is waited for
 * @param queueBytes how much may wait for the writer
 */
record PostgresSettings(PostgresUrl url, String schema, int connections, Duration timeout, long queueBytes) {
    /** The connections of a node beside its pool for reads: the writer's, the roster's, and those for persons' keys. */
    static final int OTHER_CONNECTIONS = 2 + PostgresKeys.CONNECTIONS;

    // Leaves room for a suffix within PostgreSQL's 63 bytes.
    private static final Pattern SCHEMA = Pattern.compile("(?!pg_)[a-z_][a-z0-9_]{0,47}");

    PostgresSettings {
        if (!SCHEMA.matcher(schema).matches()) {
            throw invalid("KONTOR_POSTGRES_SCHEMA or store.postgres.schema is '" + schema
                    + "'; expected up to 48 lower-case letters, digits and _, such as kontor, and no pg_ in front");
        }
        if (connections < 2) {
            throw invalid("KONTOR_POSTGRES_CONNECTIONS or store.postgres.connections is " + connections
                    + "; expected at least 2");
        }
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0) {
            throw invalid("store.postgres.timeout is " + timeout.toMillis() + " ms; expected at least 1 second");
        }
    }

    /** Returns the default settings for a schema. */
    static PostgresSettings of(PostgresUrl url, String schema) {
        return new PostgresSettings(url, schema, 10, Duration.ofSeconds(10), 64L << 20);
    }

    private static KontorException invalid(String text) {
        return new KontorException(Code.INVALID_CONFIGURATION, text);
    }

    /** Says to a person where the data is. */
    String place() {
        return "schema " + schema + " of " + url;
    }
}
