package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.Sink;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Reads runs and their steps. */
final class RunReads {
    static final String RUN = PackedBodies.EITHER + ", result";
    /** A row with the run, its message and the steps in its own row, and then one for each row of its steps. */
    private static final String ACTIVE = "SELECT " + RUN + ", steps, (SELECT " + PackedBodies.EITHER
            + " FROM {schema}.message m WHERE m.id = r.message AND m.source = r.source) FROM {schema}.run r WHERE id = ?"
            + " UNION ALL SELECT NULL, NULL, " + PackedBodies.EITHER
            + ", NULL FROM {schema}.step WHERE run = ? AND step <= ?";

    record Step(String run, int index) {}

    /** A step, and the run that it belongs to. */
    record StepOfRun(StepRecord step, RunRecord run) {}

    private RunReads() {}

    static Map<String, RunRecord> byId(Session session, Collection<String> ids) throws SQLException {
        return ids.isEmpty()
                ? Map.of()
                : session.byKey(
                        Sql.of("SELECT id, " + RUN + " FROM {schema}.run WHERE id", Session.anyOf(ids)),
                        row -> Map.entry(Session.text(row, 1), PackedBodies.run(row, 2)));
    }

    static Map<String, Boolean> existing(Session session, Set<String> ids) throws SQLException {
        return states(session, ids).keySet().stream().collect(Collectors.toMap(id -> id, _ -> true));
    }

    static Map<String, RunState> states(Session session, Collection<String> ids) throws SQLException {
        return ids.isEmpty()
                ? Map.of()
                : session.byKey(
                        Sql.of("SELECT id, state FROM {schema}.run WHERE id", Session.anyOf(ids)),
                        row -> Map.entry(Session.text(row, 1), RunState.valueOf(row.getString(2))));
    }

    static Map<Step, StepOfRun> steps(Session session, Set<Step> steps) throws SQLException {
        var keys = new Unnest("run text, step int");
        steps.forEach(step -> keys.add(step.run(), step.index()));
        return session.byKey(
                Sql.of(
                        "SELECT u.run, u.step, s.*, r.* FROM ",
                        keys.sql(),
                        ", LATERAL (SELECT " + PackedBodies.EITHER
                                + " FROM {schema}.step WHERE run = u.run AND step = u.step LIMIT 1) s",
                        ", LATERAL (SELECT " + RUN + " FROM {schema}.run WHERE id = u.run LIMIT 1) r"),
                row -> Map.entry(
                        new Step(Session.text(row, 1), row.getInt(2)),
                        new StepOfRun(PackedBodies.steps(row, 3).getFirst(), PackedBodies.run(row, 4))));
    }

    /** Reads a run with its message, and its steps up to an index. As one statement, it sees one state of the database. */
    static Optional<ActiveRun> active(Session session, String id, int lastStep) throws SQLException {
        var owners = new ArrayList<ActiveRun>(1);
        var steps = new TreeMap<Integer, StepRecord>();
        session.indexed(new Sql(ACTIVE, List.of(id, id, lastStep)), row -> {
            var found = PackedBodies.steps(row, 3);
            if (row.getBytes(1) == null) {
                found.forEach(step -> steps.put(step.index(), step));
            } else {
                owners.add(new ActiveRun(PackedBodies.run(row, 1), PackedBodies.message(row, 4), found));
            }
            return true;
        });
        return owners.stream().findFirst().map(owner -> {
            // A retry writes rows, which replace the steps in the run's own row.
            owner.steps().forEach(step -> steps.putIfAbsent(step.index(), step));
            return new ActiveRun(
                    owner.run(),
                    owner.message(),
                    List.copyOf(steps.headMap(lastStep, true).values()));
        });
    }

    // The state is a literal, so that the partial index is known to apply.
    static Sql matching(@Nullable RunState state, @Nullable String rule) {
        return Sql.of(
                " FROM {schema}.run WHERE " + (state == null ? "TRUE" : "state = '" + state + "'"),
                Sql.and("rule = ", rule));
    }

    static void scan(Session session, Sql matching, ListRows.Mark before, Sink<ListRows.Mark, RunRecord> sink)
            throws SQLException {
        long position = before.position();
        for (int left = sink.most(); left > 0; ) {
            int limit = Math.min(left, sink.room());
            var found = session.query(
                    Sql.of(
                            "SELECT position, " + RUN,
                            matching,
                            " AND position < ",
                            Sql.value(position),
                            " ORDER BY position DESC LIMIT ",
                            Sql.value(limit)),
                    row -> Map.entry(new ListRows.Mark(row.getLong(1), 0), PackedBodies.run(row, 2)));
            if (!found.stream().allMatch(one -> sink.add(one.getKey(), one.getValue())) || found.size() < limit) {
                return;
            }
            left -= limit;
            position = found.getLast().getKey().position();
        }
    }
}
