package kontor.store.postgres;

import java.time.Duration;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The settings of a store on PostgreSQL.
 *
 * @param connections the size of the pool for reads
 * @param writers the most transactions of shards that are in progress at a time
 * @param timeout how long a connection is waited for
 * @param queueBytes how much may wait for the writers
 */
record PostgresSettings(
        PostgresUrl url, String schema, int connections, int writers, Duration timeout, long queueBytes) {
    /** The connections of a node beside those for reads and writers: the roster's, and those for persons' keys. */
    static final int OTHER_CONNECTIONS = 1 + PostgresKeys.CONNECTIONS;

    private static final int MOST_WRITERS = 64;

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
        if (writers < 1 || writers > MOST_WRITERS) {
            throw invalid("KONTOR_POSTGRES_WRITERS or store.postgres.writers is " + writers + "; expected 1 to "
                    + MOST_WRITERS);
        }
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0) {
            throw invalid("store.postgres.timeout is " + timeout.toMillis() + " ms; expected at least 1 second");
        }
    }

    /** Returns the default settings for a schema. */
    static PostgresSettings of(PostgresUrl url, String schema) {
        return new PostgresSettings(url, schema, 10, 4, Duration.ofSeconds(10), 64L << 20);
    }

    private static KontorException invalid(String text) {
        return new KontorException(Code.INVALID_CONFIGURATION, text);
    }

    /** Says to a person where the data is. */
    String place() {
        return "schema " + schema + " of " + url;
    }
}
