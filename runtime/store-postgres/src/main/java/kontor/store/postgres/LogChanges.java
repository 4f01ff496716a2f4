package kontor.store.postgres;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import kontor.kernel.backend.Recovery;
import kontor.kernel.message.Message;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.store.postgres.MessageReads.Identity;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** The {@link Changes} of messages, runs and steps. */
final class LogChanges {
    private static final String RUN = "id text, state text, due numeric, packed bytea";
    /** A run with more steps has a row for each, so that reading its first steps does not take them all. */
    private static final int MAX_STEPS_IN_A_RUN = 64;

    private final PackedBodies bodies;
    private final boolean withSubjects;
    private final Map<Identity, Appended> appended = new LinkedHashMap<>();
    private final Map<Identity, List<String>> dispatched = new LinkedHashMap<>();
    private final Map<String, Identity> started = new HashMap<>();
    private final Map<String, RunRecord> runs = new LinkedHashMap<>();
    private final Map<String, Map<Integer, StepRecord>> steps = new LinkedHashMap<>();

    LogChanges(PackedBodies bodies, boolean withSubjects) {
        this.bodies = bodies;
        this.withSubjects = withSubjects;
    }

    /** A new message. It has a position already only if it comes from another store. */
    private record Appended(@Nullable Long position, Message message, boolean pending, int shard) {}

    void append(@Nullable Long position, Message message, boolean pending, int shard) {
        appended.put(Identity.of(message), new Appended(position, message, pending, shard));
    }

    void dispatch(Identity message, List<RunRecord> its) {
        dispatched.put(message, its.stream().map(RunRecord::id).toList());
        for (var run : its) {
            started.put(run.id(), message);
            runs.put(run.id(), run);
        }
    }

    void move(RunRecord run) {
        runs.put(run.id(), run);
    }

    void put(RunReads.Step key, StepRecord step) {
        steps.computeIfAbsent(key.run(), _ -> new TreeMap<>()).put(key.index(), step);
    }

    void addTo(Changes changes, Set<String> assumedRuns) {
        addMessages(changes);
        addDispatches(changes);
        addRuns(changes);
        var unchecked = assumedRuns.stream().filter(id -> !runs.containsKey(id)).toList();
        if (!unchecked.isEmpty()) {
            changes.add(
                    0,
                    Sql.of(
                            "SELECT {schema}.expect(count(*) = ",
                            Sql.value(unchecked.size()),
                            ") FROM {schema}.run WHERE id",
                            Session.anyOf(unchecked)));
        }
        addSteps(changes);
    }

    private void addMessages(Changes changes) {
        var rows = new Unnest("position bigint, accepted numeric, shard int, pending boolean, id text, source text,"
                + " type text, runs text, packed bytea, about bigint, holders text");
        long highest = 0;
        for (var one : appended.values()) {
            var message = one.message();
            var its = dispatched.remove(Identity.of(message));
            rows.add(
                    one.position(),
                    message.accepted(),
                    one.shard(),
                    one.pending() && its == null,
                    message.id(),
                    message.source(),
                    message.type(),
                    list(its),
                    bodies.of(message),
                    SubjectKeys.of(message),
                    SubjectKeys.holders(message));
            highest = Math.max(highest, Objects.requireNonNullElse(one.position(), 0L));
        }
        if (highest > 0) {
            changes.add(
                    0,
                    Sql.of(
                            "SELECT setval('{schema}.message_position', greatest(last_value, ",
                            Sql.value(highest),
                            ")) FROM {schema}.message_position"));
        }
        var columns =
                "shard, pending, accepted, id, source, type, runs, packed" + (withSubjects ? ", about, holders" : "");
        changes.add(
                "INSERT INTO {schema}.message(position, " + columns
                        + ") SELECT coalesce(u.position, nextval('{schema}.message_position')), " + columns + " FROM ",
                rows,
                "");
    }

    private static @Nullable String list(@Nullable List<String> ids) {
        return ids == null || ids.isEmpty() ? null : Bodies.of(ids.toArray(String[]::new));
    }

    private void addDispatches(Changes changes) {
        var rows = new Unnest("id text, source text, runs text");
        dispatched.forEach((message, its) -> rows.add(message.id(), message.source(), list(its)));
        changes.update(
                new KeyedChange("{schema}.message", rows, "t.id = u.id AND t.source = u.source"),
                "pending = false, runs = u.runs",
                // The cast keeps the planner from the index of all pending messages, which it may believe to be empty.
                "t.pending::int = 1");
    }

    private void addRuns(Changes changes) {
        var added = new Unnest(
                RUN + ", shard int, is_row boolean, rule text, source text, message text, steps bytea, row_key bigint");
        var moved = new Unnest(RUN);
        for (var run : runs.values()) {
            var message = started.get(run.id());
            if (message == null) {
                moved.add(run.id(), run.state(), due(run), bodies.of(run));
            } else {
                added.add(
                        run.id(),
                        run.state(),
                        due(run),
                        bodies.of(run),
                        run.shard(),
                        run.row() != null,
                        run.rule(),
                        message.source(),
                        message.id(),
                        takeSteps(run),
                        SubjectKeys.ofRow(run.row()));
            }
        }
        var columns = "id, state, due, packed, shard, is_row, rule, source, message, steps"
                + (withSubjects ? ", row_key" : "");
        changes.add("INSERT INTO {schema}.run(" + columns + ") SELECT " + columns + " FROM ", added, "");
        changes.update(
                new KeyedChange("{schema}.run", moved, "t.id = u.id"),
                "state = u.state, due = u.due, packed = u.packed, body = NULL, result = NULL",
                "TRUE");
    }

    /** Returns the steps of a new run for its own row, if the run and all of them have ended. */
    private byte @Nullable [] takeSteps(RunRecord run) {
        var its = steps.get(run.id());
        if (its == null
                || !run.state().ended()
                || its.size() > MAX_STEPS_IN_A_RUN
                || its.values().stream().anyMatch(step -> step.outcome() == null)) {
            return null;
        }
        steps.remove(run.id());
        return bodies.of(its.values());
    }

    // When a recovery needs the run: always, from the time of its timer, or never. NULL once it has ended.
    private static @Nullable Object due(RunRecord run) {
        var timer = Recovery.timer(run);
        if (timer != null) {
            return timer.at();
        }
        return run.state().ended() ? null : Recovery.isAwake(run) ? "-Infinity" : "Infinity";
    }

    private void addSteps(Changes changes) {
        var added = new Unnest("run text, step int, packed bytea");
        var put = new Unnest("run text, step int, packed bytea");
        steps.forEach((run, its) -> its.forEach(
                (index, step) -> (started.containsKey(run) ? added : put).add(run, index, bodies.of(List.of(step)))));
        var insert = "INSERT INTO {schema}.step(run, step, packed) SELECT * FROM ";
        changes.add(insert, added, "");
        changes.add(insert, put, " ON CONFLICT (run, step) DO UPDATE SET packed = excluded.packed, body = NULL");
    }
}
