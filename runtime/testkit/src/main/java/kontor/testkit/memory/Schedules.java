package kontor.testkit.memory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import org.jspecify.annotations.Nullable;

/** Schedules: their last ticks and whether they are paused. */
final class Schedules {
    private final Map<String, Row> rows = new TreeMap<>();

    private record Row(int shard, StoredSchedule schedule) {}

    StoredSchedule get(String rule) {
        var row = rows.get(rule);
        return row == null ? StoredSchedule.NONE : row.schedule();
    }

    void put(int shard, String rule, StoredSchedule schedule) {
        rows.put(rule, new Row(shard, schedule));
    }

    List<ScheduleState> of(int shard, RunRows runs) {
        var states = new ArrayList<ScheduleState>();
        rows.forEach((rule, row) -> {
            if (row.shard() == shard) {
                var schedule = row.schedule();
                var state = state(schedule.run(), runs);
                states.add(new ScheduleState(
                        rule,
                        Objects.requireNonNullElse(schedule.last(), Instant.MIN),
                        schedule.paused(),
                        state != null && !state.ended() ? schedule.run() : null,
                        schedule.times()));
            }
        });
        return states;
    }

    List<ScheduleRow> all(RunRows runs) {
        var all = new ArrayList<ScheduleRow>();
        rows.forEach((rule, row) -> {
            var schedule = row.schedule();
            var ticks = schedule.ticks().stream()
                    .map(one -> new Tick(one.tick(), one.run(), state(one.run(), runs)))
                    .toList();
            all.add(new ScheduleRow(rule, schedule.paused(), ticks, schedule.skipped(), schedule.changes()));
        });
        return all;
    }

    private static @Nullable RunState state(@Nullable String run, RunRows runs) {
        var row = run == null ? null : runs.get(run);
        return row == null ? null : row.run.state();
    }
}
