package kontor.store.embedded.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.OpenPage;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import kontor.sdk.spi.Code;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.FlowTable;

/** Reads a shard for recovery. */
public final class RecoveryQueries {
    private static final String ACTIVE = "SELECT r.run, " + RowMappers.RUN + ", " + RowMappers.MESSAGE
            + " FROM k_run r JOIN k_message m ON m.position = r.message ";
    private static final String DUE = "shard = ? AND " + SqliteSchema.ASLEEP + " AND wake <= ?";

    /** A sleeping run on which no operator has acted needs only its timer. One that is being cancelled ends during recovery. */
    private static final String ONLY_SLEEPING = "(state = 'sleeping' AND operations IS NULL)";

    private static final int RUN_AT = 2;
    private static final int MESSAGE_AT = RUN_AT + 19;

    private RecoveryQueries() {}

    public static ShardSnapshot shard(SqlConnection db, int shard, Instant horizon) throws SQLException {
        var outbox = outbox(db, shard);
        var posted = new HashMap<Integer, Long>();
        var taken = new HashMap<Integer, Long>();
        db.list(
                "SELECT peer, delivered, taken FROM k_lane WHERE shard = ?",
                row -> {
                    if (row.getLong(2) > 0) {
                        posted.put(row.getInt(1), row.getLong(2));
                    }
                    if (row.getLong(3) > 0) {
                        taken.put(row.getInt(1), row.getLong(3));
                    }
                    return row.getInt(1);
                },
                shard);
        outbox.forEach(outgoing -> posted.merge(outgoing.to(), outgoing.sequence(), Math::max));
        return new ShardSnapshot(
                shard,
                db.number("SELECT sequence FROM k_shard WHERE shard = ?", shard),
                active(db, shard, horizon),
                db.list(
                        "SELECT " + RowMappers.MESSAGE + " FROM k_message m WHERE shard = ? AND pending IS NOT NULL"
                                + " ORDER BY position",
                        row -> RowMappers.message(row, 1),
                        shard),
                outbox,
                posted,
                taken,
                delayed(db, shard, horizon),
                each(db, shard),
                schedules(db, shard),
                WaitReads.ofShard(db, shard),
                pages(db, shard),
                FlowTable.read(db, shard),
                db.list(
                        "SELECT id, wake FROM k_run WHERE " + DUE + " AND " + ONLY_SLEEPING,
                        row -> new Due(TimeColumns.readRequired(row, 2), row.getString(1), null),
                        shard,
                        TimeColumns.of(horizon)));
    }

    private static List<ActiveRun> active(SqlConnection db, int shard, Instant horizon) throws SQLException {
        var found = new ArrayList<RunRow>();
        found.addAll(db.list(
                ACTIVE + "WHERE r.shard = ? AND r.state IN ('running', 'blocked')", RecoveryQueries::runRow, shard));
        found.addAll(db.list(
                ACTIVE + "WHERE r." + DUE + " AND NOT " + ONLY_SLEEPING,
                RecoveryQueries::runRow,
                shard,
                TimeColumns.of(horizon)));
        found.sort(Comparator.comparingLong(RunRow::row));
        var result = new ArrayList<ActiveRun>(found.size());
        for (var one : found) {
            result.add(withSteps(db, one));
        }
        return result;
    }

    /** A run without its steps, and its row number. */
    private record RunRow(long row, ActiveRun run) {}

    private static RunRow runRow(ResultSet row) throws SQLException {
        return new RunRow(
                row.getLong(1),
                new ActiveRun(RowMappers.run(row, RUN_AT), RowMappers.message(row, MESSAGE_AT), List.of()));
    }

    private static ActiveRun withSteps(SqlConnection db, RunRow found) throws SQLException {
        return new ActiveRun(found.run().run(), found.run().message(), steps(db, found.row()));
    }

    static List<StepRecord> steps(SqlConnection db, long run) throws SQLException {
        return db.list("SELECT " + RowMappers.STEP + " FROM k_step WHERE run = ? ORDER BY step", RowMappers::step, run);
    }

    public static Optional<ActiveRun> run(SqlConnection db, String id) throws SQLException {
        var found = db.first(ACTIVE + "WHERE r.id = ?", RecoveryQueries::runRow, id);
        return found.isEmpty() ? Optional.empty() : Optional.of(withSteps(db, found.get()));
    }

    /** Reads a run with its steps up to an index. */
    public static Optional<ActiveRun> run(SqlConnection db, String id, int lastStep) throws SQLException {
        var found =
                db.first(ACTIVE + "WHERE r.id = ?", RecoveryQueries::runRow, id).orElse(null);
        if (found == null) {
            return Optional.empty();
        }
        var steps = db.list(
                "SELECT " + RowMappers.STEP + " FROM k_step WHERE run = ? AND step <= ? ORDER BY step",
                RowMappers::step,
                found.row(),
                lastStep);
        return Optional.of(new ActiveRun(found.run().run(), found.run().message(), steps));
    }

    private static List<Outgoing> outbox(SqlConnection db, int shard) throws SQLException {
        return db.list(
                "SELECT peer, sequence, envelope FROM k_outbox WHERE shard = ? ORDER BY peer, sequence",
                row -> new Outgoing(row.getInt(1), row.getLong(2), JsonColumns.envelope(row.getString(3))),
                shard);
    }

    private static List<DelayedMessage> delayed(SqlConnection db, int shard, Instant horizon) throws SQLException {
        return db.list(
                "SELECT message, due FROM k_delayed WHERE shard = ? AND due <= ? ORDER BY due, row",
                row -> new DelayedMessage(JsonColumns.message(row.getString(1)), TimeColumns.readRequired(row, 2)),
                shard,
                TimeColumns.of(horizon));
    }

    private static List<OpenEach> each(SqlConnection db, int shard) throws SQLException {
        return db.list(
                "SELECT r.id, e.step, e.state FROM k_each e JOIN k_run r ON r.run = e.run WHERE e.shard = ?"
                        + " ORDER BY e.run, e.step",
                row -> new OpenEach(row.getString(1), row.getInt(2), JsonColumns.each(row.getString(3))),
                shard);
    }

    private static List<ScheduleState> schedules(SqlConnection db, int shard) throws SQLException {
        return db.list(
                "SELECT s.rule, s.last_tick, s.paused, r.id, s.times FROM k_schedule s LEFT JOIN k_run r ON r.id = s.last_run"
                        + " AND r.ended IS NULL WHERE s.shard = ? ORDER BY s.rule",
                row -> {
                    var last = TimeColumns.read(row, 2);
                    return new ScheduleState(
                            row.getString(1),
                            last == null ? Instant.MIN : last,
                            row.getInt(3) != 0,
                            row.getString(4),
                            row.getString(5));
                },
                shard);
    }

    // The open pages of an each. A page's runs belong to one message, so they are counted through that message.
    private static List<OpenPage> pages(SqlConnection db, int shard) throws SQLException {
        return db.list(
                "SELECT " + RowMappers.MESSAGE + ", sum(r.ended IS NULL), sum(r.state = 'completed'),"
                        + " sum(r.state IN ('failed', 'cancelled') OR (r.state = 'refused'"
                        + " AND json_extract(r.error, '$.code') IS NOT '" + Code.PERSON_FORGOTTEN.id() + "'))"
                        + " FROM (SELECT DISTINCT message FROM k_run WHERE shard = ? AND row IS NOT NULL AND ended IS NULL) p"
                        + " JOIN k_message m ON m.position = p.message"
                        + " JOIN k_run r ON r.run BETWEEN m.first_run AND m.first_run + m.runs - 1"
                        + " GROUP BY m.position ORDER BY m.position",
                row -> new OpenPage(RowMappers.message(row, 1), row.getInt(12), row.getInt(13), row.getInt(14)),
                shard);
    }

    public static List<Due> due(SqlConnection db, int shard, Instant after, Instant until) throws SQLException {
        var result = new ArrayList<Due>();
        result.addAll(db.list(
                "SELECT id, wake FROM k_run WHERE shard = ? AND " + SqliteSchema.ASLEEP + " AND wake > ? AND wake <= ?",
                row -> new Due(TimeColumns.readRequired(row, 2), row.getString(1), null),
                shard,
                TimeColumns.of(after),
                TimeColumns.of(until)));
        result.addAll(db.list(
                "SELECT message, due FROM k_delayed WHERE shard = ? AND due > ? AND due <= ?",
                row -> new Due(TimeColumns.readRequired(row, 2), null, JsonColumns.message(row.getString(1))),
                shard,
                TimeColumns.of(after),
                TimeColumns.of(until)));
        result.sort(Comparator.comparing(Due::at));
        return result;
    }

    public static Map<String, Long> openRuns(SqlConnection db) throws SQLException {
        var result = new HashMap<String, Long>();
        db.list("SELECT rule, runs FROM k_open WHERE runs > 0", row -> result.put(row.getString(1), row.getLong(2)));
        return result;
    }
}
