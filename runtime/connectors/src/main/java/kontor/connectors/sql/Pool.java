package kontor.connectors.sql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.UtilityElf;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections of one release to one data source. */
final class Pool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pool.class);

    /** The shortest wait that HikariCP allows. Between such waits a refused connection is noticed. */
    private static final int POLL_MILLIS = 250;

    private final SqlSettings settings;
    private final DriverSource driver;
    private final Consumer<Pool> onClose;
    private volatile @Nullable HikariDataSource connections;
    /** H2 closes its database with the last connection: one in memory loses its rows, and a file is compacted. This one is never lent. */
    private @Nullable Connection keeper;

    private boolean closed;

    Pool(SqlSettings settings, DriverSource driver, Consumer<Pool> onClose) {
        this.settings = settings;
        this.driver = driver;
        this.onClose = onClose;
    }

    /** Returns a connection. Refused (KON-4611, KON-4612) as soon as the database has refused a new one. */
    Connection borrow() throws InterruptedException {
        var earlier = driver.lastFailure();
        long until = System.nanoTime() + settings.connectTimeout().toNanos();
        while (true) {
            try {
                return open().getConnection();
            } catch (SQLException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                var failure = driver.lastFailure();
                if (failure != null && !failure.equals(earlier)) {
                    throw driver.unreachable(failure);
                }
                if (!(e instanceof SQLTransientConnectionException) || System.nanoTime() - until > 0) {
                    var late = new SQLException("no answer within " + settings.connectTimeout());
                    throw driver.unreachable(e instanceof SQLTransientConnectionException ? late : e);
                }
            }
        }
    }

    private synchronized HikariDataSource open() throws SQLException {
        if (closed) {
            throw new SQLException("its release is unloaded");
        }
        var open = connections;
        if (open == null) {
            if (keeper == null && settings.url().isEmbeddedH2()) {
                keeper = driver.getConnection();
            }
            open = new HikariDataSource(config());
            connections = open;
        }
        return open;
    }

    private HikariConfig config() {
        var config = new HikariConfig();
        config.setPoolName("sql-" + settings.name());
        config.setDataSource(driver);
        config.setAutoCommit(false);
        config.setMaximumPoolSize(settings.poolSize());
        config.setInitializationFailTimeout(-1);
        config.setConnectionTimeout(POLL_MILLIS);
        // A pool that connects by itself would repeat a wrong password until the account is locked.
        config.setMinimumIdle(0);
        if (settings.url().isInProcess()) {
            // A database in memory ends with its last connection.
            config.setIdleTimeout(0);
            config.setMaxLifetime(0);
        }
        if (settings.isolation() != null) {
            config.setTransactionIsolation("TRANSACTION_" + settings.isolation());
        }
        // These threads must not inherit the step that happens to open the pool.
        config.setThreadFactory(Thread.ofPlatform()
                .daemon()
                .name("sql-" + settings.name() + "-", 0)
                .inheritInheritableThreadLocals(false)
                .factory());
        return config;
    }

    /** Takes a borrowed connection out of the pool, and closes it. */
    void discard(Connection connection) {
        var open = connections;
        if (open != null) {
            open.evictConnection(connection);
        }
    }

    /** Replaces all connections; those that are in use, when they come back. */
    void renew() {
        var open = connections;
        if (open != null) {
            open.getHikariPoolMXBean().softEvictConnections();
        }
    }

    /** Returns the configured level as a constant of {@link Connection}; null if there is none. */
    @Nullable
    Integer isolation() {
        return settings.isolation() == null
                ? null
                : UtilityElf.getTransactionIsolation("TRANSACTION_" + settings.isolation());
    }

    int idle() {
        var open = connections;
        return open == null ? 0 : open.getHikariPoolMXBean().getIdleConnections();
    }

    /** Closes all connections. The next {@link #borrow} opens new ones. */
    synchronized void disconnect() {
        var open = connections;
        connections = null;
        if (open != null) {
            open.close();
        }
        try (var _ = keeper) {
            keeper = null;
        } catch (SQLException e) {
            LOG.warn("{} was not closed cleanly: SQLSTATE {}", settings.title(), e.getSQLState());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
        onClose.accept(this);
    }
}
