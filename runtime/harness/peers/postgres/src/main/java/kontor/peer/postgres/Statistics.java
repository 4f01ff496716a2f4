package kontor.peer.postgres;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/** The counts and settings that the harness asks for between its rounds. */
final class Statistics {
    private static final Map<String, String> COUNTS = Map.of(
            "usage", "select coalesce(sum(usage), 0) from account",
            "accounts", "select count(*) from account",
            "cents", "select coalesce(sum(cents), 0) from wallet",
            "transfers", "select count(*) from event where kind = 'debited'",
            "due", "select count(*) from outbox where done is null and due <= now()");
    private static final String SETTINGS = """
            select 'PostgreSQL ' || split_part(current_setting('server_version'), ' ', 1) || ', default settings ('
                || string_agg(name || '=' || current_setting(name), ', ' order by name) || ')'
            from pg_settings where name in ('fsync', 'synchronous_commit', 'full_page_writes', 'shared_buffers')""";
    private static final int FIRST_WITH_WAL_IN_PG_STAT_IO = 18;

    private final HikariDataSource pool;

    Statistics(HikariDataSource pool) {
        this.pool = pool;
    }

    String count(String what) throws SQLException {
        return ask(COUNTS.get(what));
    }

    String settings() throws SQLException {
        return ask(SETTINGS) + ", pool of " + pool.getMaximumPoolSize();
    }

    /** Transactions that have written, and fsyncs of the write-ahead log. */
    String metrics() throws SQLException {
        publishStatistics(pool.getMaximumPoolSize());
        int version = Integer.parseInt(ask("show server_version_num")) / 10_000;
        var fsyncs = version < FIRST_WITH_WAL_IN_PG_STAT_IO
                ? "select wal_sync from pg_stat_wal"
                : "select sum(fsyncs) from pg_stat_io where object = 'wal'";
        return "commits " + ask("select pg_snapshot_xmax(pg_current_snapshot())") + "\nfsyncs " + ask(fsyncs) + "\n";
    }

    // A backend keeps its statistics to itself for up to ten seconds. Each connection is held, so that all have their
    // turn.
    private void publishStatistics(int connections) throws SQLException {
        if (connections > 0) {
            try (var connection = pool.getConnection()) {
                ask(connection, "select pg_stat_force_next_flush()");
                publishStatistics(connections - 1);
            }
        }
    }

    private String ask(String sql) throws SQLException {
        try (var connection = pool.getConnection()) {
            return ask(connection, sql);
        }
    }

    private static String ask(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            var value = row.getString(1);
            connection.commit();
            return value;
        }
    }
}
