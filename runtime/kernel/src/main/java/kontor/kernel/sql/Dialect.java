package kontor.kernel.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.sdk.spi.Causes;

/** The differences between databases that matter to the protocol. */
public enum Dialect {
    POSTGRESQL("varchar(100)", "bigint", "text", "", "postgresql"),
    H2("varchar(100)", "bigint", "clob", "", "h2"),
    SQLITE("text", "integer", "text", "", "sqlite"),
    MYSQL("varchar(100)", "bigint", "longtext", " engine = InnoDB default character set utf8mb4", "mysql|mariadb"),
    // The driver sends text as nvarchar, with which the index of a varchar is scanned.
    SQL_SERVER("nvarchar(100)", "bigint", "nvarchar(max)", "", "sqlserver"),
    ORACLE("varchar2(100)", "number(19)", "clob", "", "oracle"),
    OTHER("varchar(100)", "bigint", "clob", "", "");

    private final String columns;
    private final Pattern scheme;

    Dialect(String key, String number, String text, String options, String scheme) {
        this.columns = "(step_key " + key + " not null primary key, expires_at " + number + " not null, result_json "
                + text + ")" + options;
        this.scheme = Pattern.compile("(?i)jdbc:([\\w-]+:)*?(" + scheme + "):");
    }

    /** Returns the dialect of a JDBC URL. A driver that wraps another has its name first: {@code jdbc:otel:postgresql:}. */
    public static Dialect of(String url) {
        return Stream.of(values())
                .filter(one -> one.scheme.matcher(url).lookingAt())
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns this dialect, or for an unknown URL that of the product which a connection reports. */
    public Dialect orThatOf(Connection connection) throws SQLException {
        if (this != OTHER) {
            return this;
        }
        var product = connection.getMetaData().getDatabaseProductName();
        return of("jdbc:" + product.replace("Microsoft SQL Server", "sqlserver") + ":");
    }

    /** Whether a failure says that the connection leads to a server that takes no writes, as a former primary does. */
    boolean isReadOnly(SQLException failure) {
        return "25006".equals(failure.getSQLState())
                || (this == MYSQL && Set.of(1290, 1792, 1836).contains(failure.getErrorCode()));
    }

    String columns() {
        return columns;
    }

    /** Whether a failure, or one of its causes, is a collision with another transaction, which a repetition may avoid. */
    public boolean isConflict(Throwable failure) {
        return Causes.of(failure).anyMatch(cause -> cause instanceof SQLException e && collided(e));
    }

    private boolean collided(SQLException e) {
        var state = String.valueOf(e.getSQLState());
        return e instanceof SQLTransactionRollbackException
                || state.startsWith("40")
                || switch (this) {
                    // A lock was not available.
                    case POSTGRESQL -> state.equals("55P03");
                    // A lock timed out; a concurrent update.
                    case H2 -> Set.of(50200, 90131).contains(e.getErrorCode());
                    // Busy, or locked.
                    case SQLITE -> Set.of(5, 6).contains(e.getErrorCode() & 0xff);
                    // A lock timed out; an update conflict under MariaDB's snapshot isolation.
                    case MYSQL -> Set.of(1205, 1020).contains(e.getErrorCode());
                    // A lock timed out; an update conflict under snapshot isolation.
                    case SQL_SERVER -> Set.of(1222, 3960).contains(e.getErrorCode());
                    // A deadlock; access cannot be serialised.
                    case ORACLE -> Set.of(60, 8177).contains(e.getErrorCode());
                    case OTHER -> false;
                };
    }
}
