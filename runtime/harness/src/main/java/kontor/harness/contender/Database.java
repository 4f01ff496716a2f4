package kontor.harness.contender;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.harness.system.BenchException;

/**
 * The database of a contender, which the harness asks between its measurements.
 *
 * @param url its JDBC URL
 */
record Database(String url) {
    /** Executes a statement, and returns the first column of its rows. */
    List<String> execute(String sql) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql)) {
                var rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw BenchException.failed("a contender's database has refused: " + sql, e);
        }
    }

    long number(String sql) {
        return Long.parseLong(execute(sql).getFirst());
    }
}
