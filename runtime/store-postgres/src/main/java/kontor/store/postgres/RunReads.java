package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.Sink;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.store.postgres.MessageReads.Identity;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Reads runs and their steps. */
final class RunReads {
    static final String RUN = PackedBodies.EITHER + ", result";
    /** The columns of {@link #linked}. */
    static final String LINKED = "SELECT " + RUN + ", source, message, steps FROM {schema}.run WHERE ";

    record Step(String run, int index) {}

    /** A run with the identity of the message that it was started for, and the steps in its own row. */
    record Linked(RunRecord run, Identity message, List<StepRecord> steps) {}

    private RunReads() {}

    static Linked linked(ResultSet row) throws SQLException {
        return new Linked(
                PackedBodies.run(row, 1),
                new Identity(Session.text(row, 3), Session.text(row, 4)),
                PackedBodies.steps(row, 5));
    }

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

    static Map<Step, StepRecord> steps(Session session, Set<Step> steps) throws SQLException {
        var keys = new Unnest("run text, step int");
        steps.forEach(step -> keys.add(step.run(), step.index()));
        return session.byKey(
                Sql.of(
                        "SELECT u.run, u.step, " + PackedBodies.EITHER + " FROM ",
                        keys.sql(),
                        ", LATERAL (SELECT packed, body FROM {schema}.step WHERE run = u.run AND step = u.step LIMIT 1) s"),
                row -> Map.entry(
                        new Step(Session.text(row, 1), row.getInt(2)),
                        PackedBodies.steps(row, 3).getFirst()));
    }

    /** Adds their messages to runs, and their steps up to an index. It needs a snapshot. */
    static List<ActiveRun> active(Session session, List<Linked> runs, int lastStep) throws SQLException {
        if (runs.isEmpty()) {
            return List.of();
        }
        var messages = MessageReads.byIdentity(
                session, runs.stream().map(Linked::message).collect(Collectors.toSet()));
        var rows = session.indexed(
                Sql.of(
                        "SELECT run, " + PackedBodies.EITHER + " FROM {schema}.step WHERE step <= ",
                        Sql.value(lastStep),
                        " AND run",
                        Session.anyOf(runs.stream().map(one -> one.run().id()).toList())),
                row -> Map.entry(
                        Session.text(row, 1), PackedBodies.steps(row, 2).getFirst()));
        var later = rows.stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return runs.stream()
                .map(one -> new ActiveRun(
                        one.run(),
                        Objects.requireNonNull(messages.get(one.message())).message(),
                        merged(one.steps(), later.getOrDefault(one.run().id(), List.of()), lastStep)))
                .toList();
    }

    // A retry writes rows, which replace the steps in the run's own row.
    private static List<StepRecord> merged(List<StepRecord> own, List<StepRecord> rows, int lastStep) {
        var steps = new TreeMap<Integer, StepRecord>();
        Stream.concat(own.stream(), rows.stream()).forEach(step -> steps.put(step.index(), step));
        return List.copyOf(steps.headMap(lastStep, true).values());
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
