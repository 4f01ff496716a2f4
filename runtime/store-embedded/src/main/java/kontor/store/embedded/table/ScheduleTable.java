package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import kontor.kernel.rows.StoredSchedule;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;

/** Reads and writes a schedule's row and the rows of its last ticks. */
public final class ScheduleTable {
    private ScheduleTable() {}

    public static Map<String, StoredSchedule> all(SqlConnection db) throws SQLException {
        var all = new HashMap<String, StoredSchedule>();
        for (var rule : db.list("SELECT rule FROM k_schedule", row -> row.getString(1))) {
            all.put(rule, read(db, rule));
        }
        return all;
    }

    static StoredSchedule read(SqlConnection db, String rule) throws SQLException {
        var ticks = db.list(
                "SELECT tick, run FROM k_tick WHERE rule = ? ORDER BY tick DESC",
                row -> new StoredSchedule.TickRun(TimeColumns.readRequired(row, 1), row.getString(2)),
                rule);
        return db.first(
                        "SELECT last_tick, last_run, paused, times, skipped, operations FROM k_schedule WHERE rule = ?",
                        row -> new StoredSchedule(
                                TimeColumns.read(row, 1),
                                row.getString(2),
                                row.getInt(3) != 0,
                                ticks,
                                row.getString(4),
                                row.getLong(5),
                                JsonColumns.changes(row.getString(6))),
                        rule)
                .orElse(StoredSchedule.NONE);
    }

    static void write(SqlConnection db, int shard, String rule, StoredSchedule schedule) throws SQLException {
        db.update(
                "INSERT OR REPLACE INTO k_schedule(rule, shard, last_tick, last_run, paused, times, skipped, operations)"
                        + " VALUES(?, ?, ?, ?, ?, ?, ?, ?)",
                rule,
                shard,
                TimeColumns.of(schedule.last()),
                schedule.run(),
                schedule.paused() ? 1 : 0,
                schedule.times(),
                schedule.skipped(),
                JsonColumns.changes(schedule.changes()));
        db.update("DELETE FROM k_tick WHERE rule = ?", rule);
        for (var tick : schedule.ticks()) {
            db.update(
                    "INSERT OR REPLACE INTO k_tick(rule, tick, run) VALUES(?, ?, ?)",
                    rule,
                    TimeColumns.of(tick.tick()),
                    tick.run());
        }
    }
}
