package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * Reads the index of subjects in a snapshot. Lateral subqueries with a limit leave the planner no other order of joins. Sorting is off, or
 * the planner would read and sort all entries of a key that it takes to be rare.
 */
record PostgresSubjects(Session session) implements SubjectRows<SQLException> {
    private static final String ITS_MESSAGE =
            ") r, LATERAL (SELECT position FROM {schema}.message WHERE id = r.message AND source = r.source LIMIT 1) m";

    @Override
    public List<Long> keys(long from, long to) throws SQLException {
        return session.indexed(new Sql("""
                WITH RECURSIVE keys(k) AS (SELECT ?::bigint - 1 UNION ALL
                  SELECT (SELECT about FROM {schema}.message WHERE about > k ORDER BY about LIMIT 1) FROM keys WHERE k < ?)
                SELECT k FROM keys WHERE k >= ? AND k < ?""", Arrays.asList(from, to, from, to)), row -> row.getLong(1));
    }

    @Override
    public List<String> holders(String type) throws SQLException {
        return session.ordered(new Sql("""
                WITH RECURSIVE found(h) AS ((SELECT holders FROM {schema}.message WHERE type = ? ORDER BY holders LIMIT 1) UNION ALL
                  SELECT (SELECT holders FROM {schema}.message WHERE type = ? AND holders > h ORDER BY holders LIMIT 1)
                  FROM found WHERE h IS NOT NULL)
                SELECT h FROM found WHERE h IS NOT NULL""", Arrays.asList(type, type)), row -> Session.text(row, 1));
    }

    @Override
    public List<Long> positions(Selection selection, Scan scan, int limit) throws SQLException {
        var beyond = Sql.and(scan.newestFirst() ? "position + 0 < " : "position + 0 > ", scan.from());
        var direction = scan.newestFirst() ? " DESC" : "";
        var first = Sql.of("position + 0" + direction + " LIMIT ", Sql.value(limit), ") m");
        var block = "position / " + AddedIndex.BLOCK;
        var each = ") u(k), LATERAL (SELECT position FROM {schema}.message WHERE ";
        return session.ordered(
                Sql.of(
                        "SELECT position FROM unnest(",
                        array(selection.keys()),
                        each + "about = k",
                        beyond,
                        " ORDER BY ",
                        first,
                        " UNION ALL SELECT position FROM unnest(",
                        Sql.value(selection.holders().toArray(String[]::new)),
                        "::text[]" + each + "holders = k AND type = ",
                        Sql.value(Objects.requireNonNullElse(scan.type(), "")),
                        Sql.and(block + (scan.newestFirst() ? " <= " : " >= "), scan.from() / AddedIndex.BLOCK),
                        beyond,
                        " ORDER BY " + block + direction + ", ",
                        first,
                        " UNION ALL SELECT position FROM (SELECT position FROM {schema}.message WHERE id",
                        Session.anyOf(selection.ids()),
                        " OFFSET 0) m WHERE TRUE",
                        beyond),
                row -> row.getLong(1));
    }

    @Override
    public long floor(Scan scan) throws SQLException {
        return MessageReads.floor(session, scan);
    }

    @Override
    public List<LoggedMessage> messages(List<Long> positions, Scan scan) throws SQLException {
        var sql = Sql.of(
                MessageReads.SELECT,
                at("message", positions),
                " m WHERE TRUE",
                Sql.and("accepted >= ", scan.since() == null ? null : Times.of(scan.since())),
                Sql.and("type = ", scan.type()));
        return MessageReads.forScan(session, scan, session.ordered(sql, MessageReads::found));
    }

    @Override
    public List<RunPlace> runsOfMessages(List<Long> positions, @Nullable RunState state, @Nullable String rule)
            throws SQLException {
        var runs = new Unnest("position bigint, id text");
        var sql = Sql.of("SELECT m.position, runs FROM ", at("message", positions), " m");
        Session.asMap(session.ordered(sql, row -> Map.entry(row.getLong(1), MessageReads.runIds(row, 2))))
                .forEach((position, ids) -> ids.forEach(id -> runs.add(position, id)));
        return places(
                "(SELECT * FROM ",
                runs.sql(),
                ") m, LATERAL (SELECT * FROM {schema}.run WHERE id = m.id LIMIT 1) r WHERE TRUE",
                matching(state, rule));
    }

    // With ties, because all runs of a page that is not indexed may be for the row. Only this query must sort.
    @Override
    public List<RunPlace> runsOfRow(String row, long before, @Nullable RunState state, @Nullable String rule, int limit)
            throws SQLException {
        return session.indexed(
                Sql.of(
                        "SET LOCAL enable_sort = on;",
                        "SELECT * FROM (SELECT m.position AS page, r.position, dense_rank() OVER (ORDER BY m.position DESC) AS n"
                                + " FROM (SELECT * FROM {schema}.run WHERE is_row AND row_key = ANY(",
                        array(List.of(SubjectKeys.first(row), SubjectKeys.UNKNOWN)),
                        ") OFFSET 0" + ITS_MESSAGE + " WHERE m.position < ",
                        Sql.value(before),
                        matching(state, rule),
                        ") ranked WHERE n <= ",
                        Sql.value(limit)),
                PostgresSubjects::place);
    }

    @Override
    public List<RunPlace> anyRuns(@Nullable RunState state, @Nullable String rule, int limit) throws SQLException {
        return places(
                "(SELECT position, source, message",
                RunReads.matching(state, rule),
                " LIMIT ",
                Sql.value(limit),
                ITS_MESSAGE);
    }

    @Override
    public Map<Long, RunRecord> runs(List<Long> positions) throws SQLException {
        return Session.asMap(session.ordered(
                Sql.of("SELECT r.position, " + RunReads.RUN + " FROM ", at("run", positions), " r"),
                row -> Map.entry(row.getLong(1), PackedBodies.run(row, 2))));
    }

    private static Sql matching(@Nullable RunState state, @Nullable String rule) {
        return Sql.of(Sql.and("r.state = ", state == null ? null : state.name()), Sql.and("r.rule = ", rule));
    }

    private static Sql at(String table, List<Long> positions) {
        return Sql.of(
                "unnest(",
                array(positions),
                ") u(position), LATERAL (SELECT * FROM {schema}." + table + " t WHERE " + MessageReads.AT_POSITION
                        + " LIMIT 1)");
    }

    private static Sql array(Collection<Long> numbers) {
        return Sql.of(Sql.value(numbers.stream().mapToLong(Long::longValue).toArray()), "::bigint[]");
    }

    private List<RunPlace> places(Object... from) throws SQLException {
        return session.indexed(Sql.of("SELECT m.position, r.position FROM ", Sql.of(from)), PostgresSubjects::place);
    }

    private static RunPlace place(ResultSet row) throws SQLException {
        return new RunPlace(row.getLong(1), row.getLong(2));
    }
}
