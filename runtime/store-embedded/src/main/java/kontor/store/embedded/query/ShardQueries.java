package kontor.store.embedded.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kontor.kernel.backend.ShardRows.StoredShard;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Due;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.OpenPage;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.sdk.spi.Code;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.FlowTable;
import kontor.store.embedded.table.RunSteps;
import kontor.store.packed.StepText;

/** Reads the rows of shards. */
public final class ShardQueries {
    private static final String WITH_MESSAGE = " FROM k_run r JOIN k_message m ON m.position = r.message ";
    private static final String ACTIVE = "SELECT r.run, " + RowMappers.RUN + ", " + RowMappers.MESSAGE + WITH_MESSAGE;
    private static final String DUE = "shard = ? AND " + SqliteSchema.ASLEEP + " AND wake <= ?";
    private static final String TIMERS = "SELECT id, wake FROM k_run WHERE " + DUE;

    /** The runs of which a recovery needs only the timers. */
    private static final String ONLY_SLEEPING = "(state = 'sleeping' AND operations IS NULL)";

    private static final int RUN_AT = 2;
    private static final int MESSAGE_AT = RUN_AT + RowMappers.RUN_COLUMNS;

    private ShardQueries() {}

    public static StoredShard shard(SqlConnection db, int shard, Instant horizon) throws SQLException {
        var until = TimeColumns.of(horizon);
        var slots = slots(db, shard, horizon);
        var ticked = new HashMap<String, RunState>();
        slots.addAll(schedules(db, shard, ticked));
        return new StoredShard(
                slots,
                List.of(),
                db.list(TIMERS + " AND " + ONLY_SLEEPING, ShardQueries::timer, shard, until),
                db.list(
                        "SELECT " + RowMappers.MESSAGE + " FROM k_message m WHERE shard = ? AND pending IS NOT NULL"
                                + " ORDER BY position",
                        row -> RowMappers.message(row, 1),
                        shard),
                pages(db, shard),
                ticked,
                db.list(
                        "SELECT " + RowMappers.RUN + WITH_MESSAGE
                                + "WHERE r.run IN (SELECT run FROM k_run WHERE shard = ? AND state IN "
                                + SqliteSchema.AWAKE + " UNION ALL SELECT run FROM k_run WHERE " + DUE + " AND NOT "
                                + ONLY_SLEEPING + ") ORDER BY r.run",
                        row -> ListedRun.of(RowMappers.run(row, 1)),
                        shard,
                        shard,
                        until));
    }

    private static List<Slot> slots(SqlConnection db, int shard, Instant horizon) throws SQLException {
        var slots = new ArrayList<Slot>();
        slots.addAll(db.list(
                "SELECT sequence, epoch FROM k_shard WHERE shard = ?",
                row -> new Slot.Head(row.getLong(1), row.getLong(2)),
                shard));
        slots.addAll(db.list(
                "SELECT peer, taken, delivered FROM k_lane WHERE shard = ?",
                row -> new Slot.Lane(row.getInt(1), row.getLong(2), row.getLong(3)),
                shard));
        slots.addAll(db.list(
                "SELECT peer, sequence, envelope FROM k_outbox WHERE shard = ?",
                row -> new Slot.Posted(
                        new Outgoing(row.getInt(1), row.getLong(2), JsonColumns.envelope(row.getString(3)))),
                shard));
        slots.addAll(db.list(
                "SELECT message, due FROM k_delayed WHERE shard = ? AND due <= ? ORDER BY due, row",
                row -> new Slot.Delayed(new DelayedMessage(
                        Due.outline(JsonColumns.message(row.getString(1))), TimeColumns.readRequired(row, 2))),
                shard,
                TimeColumns.of(horizon)));
        slots.addAll(db.list(
                "SELECT r.id, e.step, e.state FROM k_each e JOIN k_run r ON r.run = e.run WHERE e.shard = ?",
                row -> new Slot.Each(new OpenEach(row.getString(1), row.getInt(2), JsonColumns.each(row.getString(3)))),
                shard));
        WaitReads.ofShard(db, shard).forEach(wait -> slots.add(new Slot.Wait(wait)));
        FlowTable.read(db, shard).forEach(row -> slots.add(new Slot.Flow(row)));
        return slots;
    }

    /** Reads the schedules without their history, and notes the states of their last runs. */
    private static List<Slot> schedules(SqlConnection db, int shard, Map<String, RunState> ticked) throws SQLException {
        return db.list(
                "SELECT s.rule, s.last_tick, r.id, r.state, s.paused, s.times FROM k_schedule s"
                        + " LEFT JOIN k_run r ON r.id = s.last_run WHERE s.shard = ?",
                row -> {
                    var last = TimeColumns.read(row, 2);
                    var run = row.getString(3);
                    if (run != null) {
                        ticked.put(run, RowMappers.state(row.getString(4)));
                    }
                    return new Slot.Schedule(
                            row.getString(1),
                            new StoredSchedule(
                                    last, run, row.getInt(5) != 0, List.of(), row.getString(6), 0, List.of()));
                },
                shard);
    }

    public static Optional<ActiveRun> run(SqlConnection db, String id, int lastStep) throws SQLException {
        return db.first(ACTIVE + "WHERE r.id = ?", row -> active(db, row, lastStep), id);
    }

    private static ActiveRun active(SqlConnection db, ResultSet row, int lastStep) throws SQLException {
        var steps = RunSteps.read(db, row.getLong(1), lastStep);
        return new ActiveRun(
                RowMappers.run(row, RUN_AT),
                RowMappers.message(row, MESSAGE_AT),
                steps.stream().map(StepText::parsed).toList());
    }

    // PageCounts as an aggregate, for the open pages alone. A page's runs belong to one message, so they are counted
    // through that message.
    private static List<OpenPage> pages(SqlConnection db, int shard) throws SQLException {
        var held = "(r.state = 'waiting' AND json_extract(r.error, '$.code') IS '" + Code.AWAITS_PARENT.id() + "')";
        return db.list(
                "SELECT " + RowMappers.MESSAGE + ", sum(r.ended IS NULL AND NOT " + held + "),"
                        + " sum(r.state = 'completed' OR " + held + "),"
                        + " sum(r.state IN ('failed', 'cancelled') OR (r.state = 'refused'"
                        + " AND json_extract(r.error, '$.code') IS NOT '" + Code.PERSON_FORGOTTEN.id() + "'))"
                        + " FROM (SELECT DISTINCT message FROM k_run r WHERE shard = ? AND row IS NOT NULL AND ended IS NULL"
                        + " AND NOT " + held + ") p"
                        + " JOIN k_message m ON m.position = p.message"
                        + " JOIN k_run r ON r.run BETWEEN m.first_run AND m.first_run + m.runs - 1"
                        + " GROUP BY m.position ORDER BY m.position",
                row -> new OpenPage(RowMappers.message(row, 1), row.getInt(12), row.getInt(13), row.getInt(14)),
                shard);
    }

    public static List<Due> timers(
            SqlConnection db, int shard, Instant after, Instant until, UnaryOperator<Message> kept)
            throws SQLException {
        var result = new ArrayList<>(db.list(
                TIMERS + " AND wake > ?", ShardQueries::timer, shard, TimeColumns.of(until), TimeColumns.of(after)));
        result.addAll(db.list(
                "SELECT message, due FROM k_delayed WHERE shard = ? AND due > ? AND due <= ? ORDER BY due, row",
                row -> new Due(
                        TimeColumns.readRequired(row, 2), null, kept.apply(JsonColumns.message(row.getString(1)))),
                shard,
                TimeColumns.of(after),
                TimeColumns.of(until)));
        return result;
    }

    public static Optional<Message> delayed(SqlConnection db, int shard, String id) throws SQLException {
        return db.first(
                "SELECT message FROM k_delayed WHERE id = ? AND shard = ?",
                row -> JsonColumns.message(row.getString(1)),
                id,
                shard);
    }

    private static Due timer(ResultSet row) throws SQLException {
        return new Due(TimeColumns.readRequired(row, 2), row.getString(1), null);
    }

    public static Map<Integer, Long> sequences(SqlConnection db, int first, int last) throws SQLException {
        var result = new HashMap<Integer, Long>();
        db.list(
                "SELECT shard, sequence FROM k_shard WHERE shard BETWEEN ? AND ?",
                row -> result.put(row.getInt(1), row.getLong(2)),
                first,
                last);
        return result;
    }

    public static Map<String, Long> openRuns(SqlConnection db) throws SQLException {
        var result = new HashMap<String, Long>();
        db.list("SELECT rule, runs FROM k_open WHERE runs > 0", row -> result.put(row.getString(1), row.getLong(2)));
        return result;
    }
}
