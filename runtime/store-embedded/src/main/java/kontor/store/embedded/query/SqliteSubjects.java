package kontor.store.embedded.query;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Reads the index of subjects in SQLite. */
record SqliteSubjects(SqlConnection db) implements SubjectRows<SQLException> {
    @Override
    public List<Long> keys(long from, long to) throws SQLException {
        return db.list("""
                WITH RECURSIVE keys(k) AS (SELECT min(about) FROM k_message WHERE about >= ? UNION ALL
                  SELECT (SELECT min(about) FROM k_message WHERE about > k) FROM keys WHERE k < ?)
                SELECT k FROM keys WHERE k < ?""", row -> row.getLong(1), from, to, to);
    }

    @Override
    public List<String> holders(String type) throws SQLException {
        return db.list("""
                WITH RECURSIVE found(h) AS (SELECT min(holders) FROM k_message WHERE type = ? UNION ALL
                  SELECT (SELECT min(holders) FROM k_message WHERE type = ? AND holders > h) FROM found WHERE h IS NOT NULL)
                SELECT h FROM found WHERE h IS NOT NULL""", row -> row.getString(1), type, type);
    }

    @Override
    public List<Long> positions(Selection selection, Scan scan, int limit) throws SQLException {
        var lists = new ArrayList<Sql>();
        selection.keys().forEach(key -> lists.add(Sql.of("k_message_about WHERE about = ", Sql.value(key))));
        selection.ids().forEach(id -> lists.add(Sql.of("k_message_identity WHERE id = ", Sql.value(id))));
        selection
                .holders()
                .forEach(one -> lists.add(
                        Sql.of("k_message_holders WHERE holders = ", Sql.value(one), Sql.and("type = ", scan.type()))));
        var positions = new ArrayList<Long>();
        for (var list : lists) {
            var sql = Sql.of(
                    "SELECT position FROM k_message INDEXED BY ",
                    list,
                    Sql.and(scan.newestFirst() ? "position < " : "position > ", scan.from()),
                    scan.newestFirst() ? " ORDER BY position DESC LIMIT " : " ORDER BY position LIMIT ",
                    Sql.value(limit));
            positions.addAll(list(sql, row -> row.getLong(1)));
        }
        return positions;
    }

    @Override
    public long floor(Scan scan) throws SQLException {
        return SqliteLists.firstPositionSince(db, Objects.requireNonNull(scan.since())) - 1;
    }

    // Here and below, a plus keeps SQLite from the index of that column.
    @Override
    public List<LoggedMessage> messages(List<Long> positions, Scan scan) throws SQLException {
        return list(
                Sql.of(
                        SqliteLists.MESSAGES + "m.position",
                        among(positions),
                        Sql.and("m.accepted >= ", TimeColumns.of(scan.since())),
                        Sql.and("+m.type = ", scan.type())),
                row -> SqliteLists.logged(db, row, scan.withRuns()));
    }

    @Override
    public List<RunPlace> runsOfMessages(List<Long> positions, @Nullable RunState state, @Nullable String rule)
            throws SQLException {
        return places(
                "k_message m CROSS JOIN k_run r ON r.run BETWEEN m.first_run AND m.first_run + m.runs - 1 WHERE m.position",
                among(positions),
                matching(state, rule));
    }

    // A page has one run for a row.
    @Override
    public List<RunPlace> runsOfRow(String row, long before, @Nullable RunState state, @Nullable String rule, int limit)
            throws SQLException {
        return places(
                "k_run r INDEXED BY k_run_row WHERE r.row = ",
                Sql.value(row),
                Sql.and("r.message < ", before),
                matching(state, rule),
                " ORDER BY r.message DESC LIMIT ",
                Sql.value(limit));
    }

    @Override
    public List<RunPlace> anyRuns(@Nullable RunState state, @Nullable String rule, int limit) throws SQLException {
        return places(
                "k_run r " + SqliteLists.index(state) + " WHERE " + (state == null ? "TRUE" : SqliteLists.isIn(state)),
                Sql.and("r.rule = ", rule),
                " LIMIT ",
                Sql.value(limit));
    }

    @Override
    public Map<Long, RunRecord> runs(List<Long> positions) throws SQLException {
        var sql = Sql.of(
                "SELECT r.run, " + RowMappers.RUN
                        + " FROM k_run r JOIN k_message m ON m.position = r.message WHERE r.run",
                among(positions));
        return list(sql, row -> Map.entry(row.getLong(1), RowMappers.run(row, 2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Sql matching(@Nullable RunState state, @Nullable String rule) {
        return Sql.of(Sql.and("+r.state = ", state == null ? null : state.word()), Sql.and("+r.rule = ", rule));
    }

    private static Sql among(List<Long> positions) {
        return Sql.of(" IN (SELECT value FROM json_each(", Sql.value(positions.toString()), "))");
    }

    private List<RunPlace> places(Object... from) throws SQLException {
        return list(
                Sql.of("SELECT r.message, r.run FROM ", Sql.of(from)),
                row -> new RunPlace(row.getLong(1), row.getLong(2)));
    }

    private <T> List<T> list(Sql sql, SqlConnection.RowReader<T> reader) throws SQLException {
        return db.list(sql.text(), reader, sql.values().toArray());
    }
}
