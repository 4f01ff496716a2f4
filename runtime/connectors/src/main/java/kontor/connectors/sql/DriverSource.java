package kontor.connectors.sql;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Logger;
import javax.sql.DataSource;
import kontor.kernel.provision.Secrets;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Opens connections with the driver of one release. The pool never sees the URL or the password. */
final class DriverSource implements DataSource {
    private static final int MAX_BROKEN_DRIVERS = 20;

    private final SqlSettings settings;
    private final Driver driver;
    private final Secrets secrets;
    private final ClassLoader release;
    private volatile @Nullable SQLException lastFailure;

    /** Finds the driver in a release's jars, or else in the node's. Refused (KON-4610) if none takes the URL. */
    DriverSource(SqlSettings settings, ClassLoader release, Secrets secrets) {
        this.settings = settings;
        this.secrets = secrets;
        this.release = release;
        var tried = new ArrayList<String>();
        var found = find(release, tried);
        found = found != null ? found : find(DriverSource.class.getClassLoader(), tried);
        if (found == null) {
            throw new KontorException(
                    Code.SQL_NO_DRIVER,
                    secrets.struck("no JDBC driver takes the URL of " + settings.title() + "; correct it, or add "
                            + artifact() + " to the business. Tried: "
                            + String.join(", ", tried.stream().distinct().toList())));
        }
        this.driver = found;
    }

    private @Nullable Driver find(ClassLoader loader, List<String> tried) {
        var drivers = ServiceLoader.load(Driver.class, loader).iterator();
        for (int broken = 0; broken < MAX_BROKEN_DRIVERS; ) {
            try {
                if (!drivers.hasNext()) {
                    break;
                }
                var one = drivers.next();
                tried.add(one.getClass().getName());
                if (one.acceptsURL(settings.url().forDriver(new Properties()))) {
                    return one;
                }
            } catch (ServiceConfigurationError | LinkageError | SQLException e) {
                tried.add(e.toString());
                broken++;
            }
        }
        return null;
    }

    private String artifact() {
        return switch (settings.url().dialect()) {
            case POSTGRESQL -> "org.postgresql:postgresql";
            case H2 -> "com.h2database:h2";
            case MYSQL -> "com.mysql:mysql-connector-j or org.mariadb.jdbc:mariadb-java-client";
            case SQL_SERVER -> "com.microsoft.sqlserver:mssql-jdbc";
            case ORACLE -> "com.oracle.database.jdbc:ojdbc17";
            case SQLITE, OTHER -> "the database's driver";
        };
    }

    /** The last failure to connect; each is a new object. */
    @Nullable
    SQLException lastFailure() {
        return lastFailure;
    }

    @Override
    public Connection getConnection() throws SQLException {
        // Drivers look there for plugins and socket factories.
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(release);
        try {
            return connect();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Connection connect() throws SQLException {
        try {
            var properties = properties();
            var connection = driver.connect(settings.url().forDriver(properties), properties);
            if (connection == null) {
                throw new SQLException("the driver does not take the URL");
            }
            return connection;
        } catch (SQLException | RuntimeException | LinkageError e) {
            var cause = e.getCause() == null ? "" : " (" + e.getCause() + ")";
            var failure = new SQLException(
                    secrets.struck((e instanceof SQLException ? e.getMessage() : e.toString()) + cause),
                    e instanceof SQLException refused ? refused.getSQLState() : null);
            lastFailure = failure;
            throw failure;
        }
    }

    private Properties properties() {
        var properties = new Properties();
        var password = settings.passwordHiddenIn(secrets);
        if (!settings.user().isEmpty()) {
            properties.put("user", settings.user());
        }
        if (!password.isEmpty()) {
            properties.put("password", password);
        }
        // JDBC's own limit is one for the whole process. Without any, a frozen server would block the pool for good.
        var seconds = Math.max(1, settings.connectTimeout().toSeconds());
        switch (settings.url().dialect()) {
            case POSTGRESQL, SQL_SERVER -> properties.put("loginTimeout", Long.toString(seconds));
            case MYSQL -> properties.put("connectTimeout", Long.toString(seconds * 1000));
            case ORACLE -> properties.put("oracle.net.CONNECT_TIMEOUT", Long.toString(seconds * 1000));
            case H2, SQLITE, OTHER -> {}
        }
        return properties;
    }

    /** Returns the failure of a step or a check that has got no connection. */
    KontorException unreachable(SQLException failure) {
        // The class of states for a refused login.
        return String.valueOf(failure.getSQLState()).startsWith("28")
                ? new KontorException(
                        Code.SQL_LOGIN_REFUSED,
                        settings.title() + " refuses the login: " + failure.getMessage()
                                + "; check the user and the password of kontor.sql." + settings.name())
                : new KontorException(
                        Code.SQL_UNREACHABLE,
                        settings.title() + " gives no connection: " + failure.getMessage()
                                + "; check that the database runs, and kontor.sql." + settings.name() + ".url");
    }

    // --- the rest of the interface, which the pool can do without

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter writer) {}

    @Override
    public void setLoginTimeout(int seconds) {}

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
