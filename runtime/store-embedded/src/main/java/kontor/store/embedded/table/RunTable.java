package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** Writes runs and their steps. */
public final class RunTable {
    /** The runs of a second or two. More entries would only survive the young generation. */
    private static final int MAX_CACHED = 8_192;

    private final SqlConnection db;
    private final Map<String, CachedRun> recent = new LinkedHashMap<>(1024, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, CachedRun> eldest) {
            if (size() > MAX_CACHED && eldest.getKey().compareTo(allKnownAfter) > 0) {
                allKnownAfter = eldest.getKey();
            }
            return size() > MAX_CACHED;
        }
    };
    private final Map<String, Integer> openRunDeltas = new HashMap<>();
    private long last;

    /** Every run with a greater id is in {@code recent}. Ids begin with their time, so a new run needs no lookup. */
    private String allKnownAfter = "";

    RunTable(SqlConnection db) throws SQLException {
        this.db = db;
        load();
    }

    private record CachedRun(long row, String rule, RunState state) {}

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
        allKnownAfter = db.first("SELECT coalesce(max(id), '') FROM k_run", row -> row.getString(1))
                .orElseThrow();
    }

    /** Returns the row number of the next run. */
    long nextRow() {
        return last + 1;
    }

    void insert(RunRecord run, long position, @Nullable Message message) throws SQLException {
        long row = last + 1;
        db.update(
                "INSERT INTO k_run(run, id, shard, rule, message, origin, row, state, attempts, fingerprint, started, ended,"
                        + " wake, error, result, operations, follows) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                row,
                run.id(),
                run.shard(),
                run.rule(),
                position,
                origin(run, message),
                run.row(),
                run.state().word(),
                run.attempts(),
                run.fingerprint(),
                TimeColumns.of(run.startedAt()),
                TimeColumns.of(run.endedAt()),
                TimeColumns.of(run.wakeAt()),
                JsonColumns.outcome(run.error()),
                JsonColumns.text(run.result()),
                JsonColumns.operations(run.operations()),
                JsonColumns.release(run.release()));
        last = row;
        recent.put(run.id(), new CachedRun(row, run.rule(), run.state()));
        count(run.rule(), null, run.state());
    }

    void update(RunRecord run) throws SQLException {
        var cached = require(run.id());
        db.update(
                "UPDATE k_run SET state = ?, attempts = ?, fingerprint = ?, ended = ?, wake = ?, error = ?, result = ?,"
                        + " operations = ?, follows = ? WHERE run = ?",
                run.state().word(),
                run.attempts(),
                run.fingerprint(),
                TimeColumns.of(run.endedAt()),
                TimeColumns.of(run.wakeAt()),
                JsonColumns.outcome(run.error()),
                JsonColumns.text(run.result()),
                JsonColumns.operations(run.operations()),
                JsonColumns.release(run.release()),
                cached.row());
        recent.put(run.id(), new CachedRun(cached.row(), cached.rule(), run.state()));
        count(cached.rule(), cached.state(), run.state());
    }

    /** Returns a run's row number. */
    long row(String run) throws SQLException {
        return require(run).row();
    }

    boolean has(String run) throws SQLException {
        return find(run).isPresent();
    }

    private CachedRun require(String run) throws SQLException {
        return find(run).orElseThrow(() -> WriteConflicts.unknown("run", run));
    }

    private Optional<CachedRun> find(String run) throws SQLException {
        var known = recent.get(run);
        if (known != null || run.compareTo(allKnownAfter) > 0) {
            return Optional.ofNullable(known);
        }
        var found = db.first(
                "SELECT run, rule, state FROM k_run WHERE id = ?",
                row -> new CachedRun(row.getLong(1), row.getString(2), RowMappers.state(row.getString(3))),
                run);
        found.ifPresent(cached -> recent.put(run, cached));
        return found;
    }

    void steps(String run, Collection<StepRecord> steps) throws SQLException {
        long row = row(run);
        for (var step : steps) {
            db.update(
                    "INSERT OR REPLACE INTO k_step(run, step, kind, target, hash, request, outcome, started, ended,"
                            + " attempts) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    row,
                    step.index(),
                    step.kind(),
                    step.target(),
                    step.hash(),
                    Json.text(step.request()),
                    JsonColumns.outcome(step.outcome()),
                    TimeColumns.of(step.startedAt()),
                    TimeColumns.of(step.endedAt()),
                    step.attempts());
        }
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
