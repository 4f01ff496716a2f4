package kontor.connectors.sql;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.provision.Secrets;
import kontor.kernel.sql.Dialect;
import kontor.kernel.sql.StepTable;
import org.jspecify.annotations.Nullable;

/**
 * A data source: {@code kontor.sql.NAME}.
 *
 * @param user empty if the URL names the user, or none is needed
 * @param password is asked for each new connection; empty if there is none
 * @param poolSize the most connections that steps of one node use at a time
 * @param timeout the limit of a step that has none of its own
 * @param isolation null for the database's default
 * @param keep how long the rows of the table stay
 */
public record SqlSettings(
        String name,
        JdbcUrl url,
        String user,
        Supplier<String> password,
        int poolSize,
        Duration connectTimeout,
        Duration timeout,
        @Nullable Isolation isolation,
        String table,
        Duration keep) {
    static final Duration USUAL_TIMEOUT = Duration.ofMinutes(5);

    /** The isolation levels of JDBC. */
    public enum Isolation {
        READ_COMMITTED,
        REPEATABLE_READ,
        SERIALIZABLE
    }

    /** Returns the defaults of a URL. A failed run may be retried, and a backup restored, for as long as runs are retained. */
    public static SqlSettings of(String name, JdbcUrl url, Duration retention) {
        return new SqlSettings(
                name,
                url,
                "",
                () -> "",
                // SQLite has one writer, and lets the others poll.
                url.dialect() == Dialect.SQLITE ? 1 : 10,
                Duration.ofSeconds(10),
                USUAL_TIMEOUT,
                null,
                StepTable.USUAL_NAME,
                retention.plusDays(60));
    }

    /** Returns the current password. It and those in the URL stay out of errors and logs from now on. */
    String passwordHiddenIn(Secrets secrets) {
        var current = password.get();
        Stream.concat(url.passwords().stream(), Stream.of(current))
                .filter(one -> !one.isEmpty())
                .forEach(one -> secrets.hide("sql." + name, one));
        return current;
    }

    StepTable stepTable() {
        return new StepTable(table, url.dialect());
    }

    /** Returns the data source as errors name it. */
    String title() {
        return "the data source '" + name + "' (" + url + ")";
    }
}
