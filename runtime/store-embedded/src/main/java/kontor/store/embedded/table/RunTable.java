package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.packed.StepText;
import org.apache.commons.collections4.map.LRUMap;
import org.jspecify.annotations.Nullable;

/** Writes the rows of runs. */
public final class RunTable {
    /** The runs of a second or two. More entries would only survive the young generation. */
    private static final int MAX_CACHED = 8_192;

    private static final int RECORD_BYTES = 1_024;

    static final int MAX_LONG_EVENTS = 4;

    private final SqlConnection db;
    private final Map<String, Known> recent = new LRUMap<>(MAX_CACHED, 1024) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeLRU(LinkEntry<String, Known> eldest) {
            if (eldest.getKey().compareTo(allKnownAfter) > 0) {
                allKnownAfter = eldest.getKey();
            }
            return true;
        }
    };
    /** The runs that have lately been suspended, because an answer often follows at once. */
    private final RecentRows<String, RunRecord> recentlySuspended = new RecentRows<>(_ -> RECORD_BYTES);

    private final Map<String, Integer> openRunDeltas = new HashMap<>();
    private long last;

    /** Every run with a greater id is in {@code recent}. Ids begin with their time, so a new run needs no lookup. */
    private String allKnownAfter = "";

    RunTable(SqlConnection db) throws SQLException {
        this.db = db;
        load();
    }

    /**
     * A run's row.
     *
     * @param message the position of its message
     * @param longEvents the numbers of the first long events that it has written, as far as they are known
     */
    record Known(long row, long message, String rule, RunState state, boolean hasPackedSteps, List<Long> longEvents) {
        Known written(RunState next, boolean withSteps) {
            return new Known(row, message, rule, next, hasPackedSteps || withSteps, longEvents);
        }
    }

    /** Returns the run's own source, message id, type and subject as JSON, or null if they equal those of its message. */
    private static @Nullable String origin(RunRecord run, @Nullable Message message) {
        var same = message == null
                || (run.source().equals(message.source())
                        && run.message().equals(message.id())
                        && run.type().equals(message.type())
                        && run.subject().equals(message.subject()));
        return same
                ? null
                : Json.text(Json.object()
                        .put("source", run.source())
                        .put("message", run.message())
                        .put("type", run.type())
                        .put("subject", run.subject()));
    }

    void load() throws SQLException {
        clearCache();
        openRunDeltas.clear();
        last = db.number("SELECT coalesce(max(run), 0) FROM k_run");
    }

    /** Clears the cache of runs, after some were deleted. */
    public void clearCache() throws SQLException {
        recent.clear();
        recentlySuspended.clear();
        allKnownAfter = db.first("SELECT coalesce(max(id), '') FROM k_run", row -> row.getString(1))
                .orElseThrow();
    }

    /** Returns the row number of the next run. */
    long nextRow() {
        return last + 1;
    }

    /** Gives a new run its row number. The same write must {@link #insert} it. */
    void reserve(RunRecord run, long position) {
        recent.put(run.id(), new Known(++last, position, run.rule(), run.state(), false, List.of()));
    }

    /** Notes that a run has written a long event, which its steps are likely to repeat. */
    void hasWritten(String run, long event) {
        var known = recent.get(run);
        if (known != null && known.longEvents().size() < MAX_LONG_EVENTS) {
            var events =
                    Stream.concat(known.longEvents().stream(), Stream.of(event)).toList();
            recent.put(
                    run,
                    new Known(
                            known.row(), known.message(), known.rule(), known.state(), known.hasPackedSteps(), events));
        }
    }

    void insert(Known known, RunRecord run, @Nullable Message message, @Nullable Object result, byte @Nullable [] steps)
            throws SQLException {
        db.update(
                "INSERT INTO k_run(run, id, shard, rule, message, origin, row, state, attempts, fingerprint, started, ended,"
                        + " wake, error, result, operations, follows, queued, steps)"
                        + " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                known.row(),
                run.id(),
                run.shard(),
                run.rule(),
                known.message(),
                origin(run, message),
                run.row(),
                run.state().word(),
                run.attempts(),
                PackedColumns.hash(run.fingerprint()),
                TimeColumns.of(run.startedAt()),
                TimeColumns.of(run.endedAt()),
                TimeColumns.of(run.wakeAt()),
                StepText.text(run.error()),
                result,
                JsonColumns.operations(run.operations()),
                JsonColumns.release(run.release()),
                queued(run),
                steps);
        remember(known, run, steps != null);
        count(run.rule(), null, run.state());
    }

    /** Updates a run's row. Null keeps its packed steps. */
    void update(Known cached, RunRecord run, @Nullable Object result, byte @Nullable [] steps) throws SQLException {
        db.update(
                "UPDATE k_run SET state = ?, attempts = ?, fingerprint = ?, ended = ?, wake = ?, error = ?, result = ?,"
                        + " operations = ?, follows = ?, queued = ?, steps = coalesce(?, steps) WHERE run = ?",
                run.state().word(),
                run.attempts(),
                PackedColumns.hash(run.fingerprint()),
                TimeColumns.of(run.endedAt()),
                TimeColumns.of(run.wakeAt()),
                StepText.text(run.error()),
                result,
                JsonColumns.operations(run.operations()),
                JsonColumns.release(run.release()),
                queued(run),
                steps,
                cached.row());
        remember(cached, run, steps != null);
        count(cached.rule(), cached.state(), run.state());
    }

    private static @Nullable String queued(RunRecord run) {
        return run.queued() == null ? null : run.queued().name();
    }

    private void remember(Known known, RunRecord run, boolean withSteps) {
        recent.put(run.id(), known.written(run.state(), withSteps));
        if (run.state() == RunState.WAITING && run.error() == null && run.result() == null) {
            recentlySuspended.put(run.id(), run);
        } else {
            recentlySuspended.take(run.id());
        }
    }

    /** Returns a run that exists. */
    RunRecord read(String id) throws SQLException {
        var known = recentlySuspended.get(id);
        return known != null
                ? known
                : db.first(
                                "SELECT " + RowMappers.RUN
                                        + " FROM k_run r JOIN k_message m ON m.position = r.message WHERE r.id = ?",
                                row -> RowMappers.run(row, 1),
                                id)
                        .orElseThrow();
    }

    /** Returns a run's row number. */
    long row(String run) throws SQLException {
        return require(run).row();
    }

    boolean has(String run) throws SQLException {
        return find(run).isPresent();
    }

    Known require(String run) throws SQLException {
        return find(run).orElseThrow(() -> WriteConflicts.unknown("run", run));
    }

    private Optional<Known> find(String run) throws SQLException {
        var known = recent.get(run);
        if (known != null || run.compareTo(allKnownAfter) > 0) {
            return Optional.ofNullable(known);
        }
        var found = db.first(
                "SELECT run, message, rule, state, steps IS NOT NULL FROM k_run WHERE id = ?",
                row -> new Known(
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(3),
                        RowMappers.state(row.getString(4)),
                        row.getBoolean(5),
                        List.of()),
                run);
        found.ifPresent(cached -> recent.put(run, cached));
        return found;
    }

    private void count(String rule, @Nullable RunState before, RunState after) {
        int change = (after.ended() ? 0 : 1) - (before == null || before.ended() ? 0 : 1);
        if (change != 0) {
            openRunDeltas.merge(rule, change, Integer::sum);
        }
    }

    /** Writes the changes in the numbers of open runs, once per batch. */
    public void flush() throws SQLException {
        for (var entry : openRunDeltas.entrySet()) {
            if (entry.getValue() != 0) {
                db.update(
                        "INSERT INTO k_open(rule, runs) VALUES(?1, ?2) ON CONFLICT(rule) DO UPDATE SET runs = runs + ?2",
                        entry.getKey(),
                        entry.getValue());
            }
        }
        openRunDeltas.clear();
    }
}
