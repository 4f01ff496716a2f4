package kontor.node.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.testkit.postgres.PostgresServer;

/** A database as its administrator sees it. */
public record Database(String url, String user, String password) {
    /** Returns a new database of a server. */
    public static Database in(PostgresServer server) throws SQLException {
        return new Database(server.url(server.newDatabase()), PostgresServer.USER, server.password());
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, user, password);
    }

    public void execute(String sql) {
        try (var connection = connect()) {
            execute(connection, sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first column of a query. */
    public List<String> column(String sql) {
        try (var connection = connect()) {
            return column(connection, sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public static List<String> column(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            var values = new ArrayList<String>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    public long number(String sql) {
        return Long.parseLong(column(sql).getFirst());
    }

    /** Returns the number of PostgreSQL's sessions in this database that meet a condition. */
    public long sessions(String condition) {
        return number("select count(*) from pg_stat_activity where datname = current_database()"
                + " and pid <> pg_backend_pid() and " + condition);
    }

    /** Returns the entry of {@code kontor.sql} for this database, with the password in its URL. */
    public String entry(String name, String more) {
        var address = password.isEmpty() ? url : url + "?password=" + password;
        return "kontor.sql.%s { url = \"%s\", user = \"%s\"\n%s }\n".formatted(name, address, user, more);
    }
}
