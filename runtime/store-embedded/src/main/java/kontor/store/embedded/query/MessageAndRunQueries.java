package kontor.store.embedded.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.where.Matching;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** Reads messages, runs and schedules. */
public final class MessageAndRunQueries {
    private static final String MESSAGES =
            "SELECT " + RowMappers.MESSAGE + ", m.position, m.first_run, m.runs FROM k_message m ";
    private static final String RUNS =
            "SELECT " + RowMappers.RUN + ", m.cause, r.run FROM k_run r JOIN k_message m ON m.position = r.message ";
    private static final int PAGE = 500;

    private MessageAndRunQueries() {}

    /** A message, its position, and the row numbers of its runs. */
    private record MessageRow(Message message, long position, long firstRun, long runs) {}

    private static MessageRow messageRow(ResultSet row) throws SQLException {
        return new MessageRow(RowMappers.message(row, 1), row.getLong(12), row.getLong(13), row.getLong(14));
    }

    private static LoggedMessage logged(SqlConnection db, MessageRow found) throws SQLException {
        var runs = found.runs() == 0
                ? List.<RunBrief>of()
                : db.list(
                        "SELECT id, rule, state, result, error FROM k_run WHERE run BETWEEN ? AND ? ORDER BY run",
                        row -> new RunBrief(
                                row.getString(1),
                                row.getString(2),
                                RowMappers.state(row.getString(3)),
                                JsonColumns.node(row.getString(4)),
                                JsonColumns.refused(row.getString(5))),
                        found.firstRun(),
                        found.firstRun() + found.runs() - 1);
        return new LoggedMessage(found.position(), found.message(), runs);
    }

    /** Reads as many messages, with their runs, as fit on a page. */
    private static PageItems<LoggedMessage> page(SqlConnection db, String sql, List<@Nullable Object> values, int limit)
            throws SQLException {
        var page = PageItems.ofMessages(limit);
        db.readWhile(sql, row -> logged(db, messageRow(row)), page::add, values);
        return page;
    }

    private static Optional<LoggedMessage> logged(SqlConnection db, Optional<MessageRow> found) throws SQLException {
        return found.isEmpty() ? Optional.empty() : Optional.of(logged(db, found.get()));
    }

    public static Optional<LoggedMessage> message(SqlConnection db, String source, String id) throws SQLException {
        return logged(
                db,
                db.first(MESSAGES + "WHERE m.id = ? AND m.source = ?", MessageAndRunQueries::messageRow, id, source));
    }

    public static Optional<LoggedMessage> message(SqlConnection db, String id) throws SQLException {
        return logged(
                db,
                db.first(
                        MESSAGES + "WHERE m.id = ? ORDER BY m.position LIMIT 1", MessageAndRunQueries::messageRow, id));
    }

    public static Page<LoggedMessage> messages(
            SqlConnection db, @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor)
            throws SQLException {
        var sql = new StringBuilder(MESSAGES).append("WHERE m.position < ?");
        var values = new ArrayList<@Nullable Object>();
        values.add(cursor == null ? Long.MAX_VALUE : PageCursor.position(cursor));
        if (since != null) {
            sql.append(" AND m.position >= ? AND m.accepted >= ?");
            values.add(firstPositionSince(db, since));
            values.add(TimeColumns.of(since));
        }
        if (type != null) {
            sql.append(" AND m.type = ?");
            values.add(type);
        }
        sql.append(" ORDER BY m.position DESC LIMIT ?");
        values.add(limit + 1);
        var page = page(db, sql.toString(), values, limit);
        var items = page.items();
        return new Page<>(
                items,
                page.isFull() && !items.isEmpty()
                        ? PageCursor.of(items.getLast().position())
                        : null);
    }

    // No message before this position was accepted at or after the instant.
    private static long firstPositionSince(SqlConnection db, Instant since) throws SQLException {
        long blocks = db.number("SELECT coalesce(max(block), -1) + 1 FROM k_block");
        return db.first(
                                "SELECT min(block) FROM k_block WHERE latest >= ?",
                                row -> row.getObject(1) == null ? blocks : row.getLong(1),
                                TimeColumns.clampedNanos(since))
                        .orElse(blocks)
                * SqliteSchema.BLOCK_SIZE;
    }

    public static List<LoggedMessage> after(SqlConnection db, long position, int limit) throws SQLException {
        return page(db, MESSAGES + "WHERE m.position > ? ORDER BY m.position LIMIT ?", List.of(position, limit), limit)
                .items();
    }

    public static List<Message> arrived(
            SqlConnection db, String type, Map<String, String> equals, Instant since, int limit) throws SQLException {
        var wanted = equals.entrySet().stream()
                .map(entry -> Map.entry(entry.getKey(), Json.parseOwn(entry.getValue())))
                .toList();
        var result = new ArrayList<Message>();
        long position = firstPositionSince(db, since) - 1;
        while (true) {
            var page = ofType(db, type, since, position);
            for (var one : page) {
                if (wanted.stream()
                        .allMatch(entry -> Matching.equal(
                                null, Matching.at(one.message().data(), entry.getKey()), entry.getValue()))) {
                    result.add(one.message());
                    if (result.size() == limit) {
                        return result;
                    }
                }
            }
            if (page.size() < PAGE) {
                return result;
            }
            position = page.getLast().position();
        }
    }

    public static Page<Message> arrivedSince(SqlConnection db, String type, Instant since, @Nullable String cursor)
            throws SQLException {
        long after = cursor == null ? firstPositionSince(db, since) - 1 : PageCursor.position(cursor);
        var page = ofType(db, type, since, after);
        return new Page<>(
                page.stream().map(MessageRow::message).toList(),
                page.size() < PAGE ? null : PageCursor.of(page.getLast().position()));
    }

    private static List<MessageRow> ofType(SqlConnection db, String type, Instant since, long after)
            throws SQLException {
        return db.list(
                MESSAGES + "WHERE m.type = ? AND m.position > ? AND m.accepted >= ? ORDER BY m.position LIMIT ?",
                MessageAndRunQueries::messageRow,
                type,
                after,
                TimeColumns.of(since),
                PAGE);
    }

    public static Page<RunRecord> runs(
            SqlConnection db, @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor)
            throws SQLException {
        var sql = new StringBuilder("SELECT " + RowMappers.RUN + ", m.cause, r.run FROM k_run r ")
                .append(index(state))
                .append(" JOIN k_message m ON m.position = r.message WHERE r.run < ?");
        var values = new ArrayList<@Nullable Object>();
        values.add(cursor == null ? Long.MAX_VALUE : PageCursor.position(cursor));
        if (state != null) {
            sql.append(" AND ").append(isIn(state));
        }
        if (rule != null) {
            sql.append(" AND r.rule = ?");
            values.add(rule);
        }
        sql.append(" ORDER BY r.run DESC LIMIT ?");
        values.add(limit + 1);
        var page = PageItems.ofRuns(limit);
        var last = new long[1];
        db.readWhile(
                sql.toString(),
                row -> Map.entry(row.getLong(21), RowMappers.run(row, 1)),
                run -> {
                    boolean taken = page.add(run.getValue());
                    last[0] = taken ? run.getKey() : last[0];
                    return taken;
                },
                values);
        return new Page<>(page.items(), page.isFull() && last[0] > 0 ? PageCursor.of(last[0]) : null);
    }

    // The index is named, because SQLite would rather scan all runs in order than sort a few.
    private static String index(@Nullable RunState state) {
        return switch (state) {
            case null -> "";
            case COMPLETED -> "";
            case RUNNING -> "INDEXED BY k_run_awake";
            case REFUSED -> "INDEXED BY k_run_refused";
            default -> "INDEXED BY k_run_state";
        };
    }

    // Repeats the condition of the partial index, because SQLite does not infer it from the state.
    private static String isIn(RunState state) {
        var is = "r.state = '" + state.word() + "'";
        return switch (state) {
            case COMPLETED, REFUSED -> is;
            case RUNNING -> is + " AND r.state IN " + SqliteSchema.AWAKE;
            default -> is + " AND " + SqliteSchema.NOTABLE;
        };
    }

    public static Counted countRuns(SqlConnection db, RunState state, @Nullable String rule, int max)
            throws SQLException {
        var values = new ArrayList<@Nullable Object>();
        var where = isIn(state);
        if (rule != null) {
            where += " AND r.rule = ?";
            values.add(rule);
        }
        values.add(max + 1L);
        var count = db.listDynamic(
                        "SELECT count(*) FROM (SELECT 1 FROM k_run r " + index(state) + " WHERE " + where + " LIMIT ?)",
                        row -> row.getLong(1),
                        values)
                .getFirst();
        return new Counted(Math.min(count, max), count > max);
    }

    /** Returns the progress of a run's open {@code each}. */
    public static Optional<EachState> openEach(SqlConnection db, String run) throws SQLException {
        return db.first(
                "SELECT e.state FROM k_each e JOIN k_run r ON r.run = e.run WHERE r.id = ?",
                row -> JsonColumns.each(row.getString(1)),
                run);
    }

    public static Optional<RunWithSteps> run(SqlConnection db, String id) throws SQLException {
        var found = db.first(
                RUNS + "WHERE r.id = ?",
                row -> Map.entry(
                        row.getLong(21),
                        new RunWithSteps(RowMappers.run(row, 1), List.of(), JsonColumns.cause(row.getString(20)))),
                id);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var run = found.get().getValue();
        return Optional.of(new RunWithSteps(
                run.run(), ShardQueries.steps(db, found.get().getKey(), Integer.MAX_VALUE), run.cause()));
    }

    public static List<ScheduleRow> schedules(SqlConnection db) throws SQLException {
        var result = new ArrayList<ScheduleRow>();
        var rows = db.list(
                "SELECT rule, paused, skipped, operations FROM k_schedule ORDER BY rule",
                row -> new ScheduleRow(
                        row.getString(1),
                        row.getInt(2) != 0,
                        List.of(),
                        row.getLong(3),
                        JsonColumns.changes(row.getString(4))));
        for (var row : rows) {
            var ticks = db.list(
                    "SELECT t.tick, t.run, r.state FROM k_tick t LEFT JOIN k_run r ON r.id = t.run WHERE t.rule = ?"
                            + " ORDER BY t.tick DESC LIMIT ?",
                    tick -> new Tick(
                            TimeColumns.readRequired(tick, 1),
                            tick.getString(2),
                            tick.getString(3) == null ? null : RowMappers.state(tick.getString(3))),
                    row.rule(),
                    StoredSchedule.KEPT_TICKS);
            result.add(new ScheduleRow(row.rule(), row.paused(), ticks, row.skipped(), row.changes()));
        }
        return result;
    }
}
