package kontor.store.embedded.table;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Message;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.RowChanges;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.WaitAddress;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** A shard's rows in SQLite, within the writer's transaction. */
public final class SqliteRowAccess implements RowAccess<SQLException> {
    private final WriterTables tables;
    private final SqlConnection db;
    private final NounCatalog nouns;
    private final int shard;
    private final EncodedWrite encoded;
    private final RunChanges runs;
    private EntityTable.@Nullable Appended lastEvent;

    private SqliteRowAccess(EncodedWrite encoded, WriterTables tables, NounCatalog nouns, int shard) {
        this.encoded = encoded;
        this.tables = tables;
        this.db = tables.db;
        this.nouns = nouns;
        this.shard = shard;
        this.runs = new RunChanges(tables, encoded);
    }

    /** Applies a write to the rows of its shard. */
    public static void apply(EncodedWrite encoded, WriterTables tables, NounCatalog nouns, int shard)
            throws SQLException {
        var rows = new SqliteRowAccess(encoded, tables, nouns, shard);
        RowChanges.apply(encoded.write, rows);
        rows.runs.write();
    }

    // --- reading

    @Override
    public Head head() throws SQLException {
        return tables.shards.head(shard);
    }

    @Override
    public long version(String noun, String id) throws SQLException {
        return tables.entities.version(nouns.get(noun), id);
    }

    @Override
    public boolean hasMessage(String source, String id) throws SQLException {
        return tables.messages.position(source, id) > 0;
    }

    @Override
    public boolean refusesStoredMessages() {
        return true;
    }

    @Override
    public boolean isPending(String source, String id) throws SQLException {
        return tables.messages.isPending(source, id);
    }

    @Override
    public boolean hasRun(String id) throws SQLException {
        return tables.runs.has(id);
    }

    @Override
    public RunRecord run(String id) throws SQLException {
        return tables.runs.read(id);
    }

    @Override
    public @Nullable StepRecord step(String run, int index) throws SQLException {
        long row = tables.runs.row(run);
        var recent = tables.stepRows.get(row);
        if (recent == null) {
            tables.steps.catchUp(row);
        }
        var step = recent == null ? RunSteps.readOne(db, row, index) : recent.get(index);
        return step == null ? null : step.parsed();
    }

    @Override
    public StoredSchedule schedule(String rule) throws SQLException {
        return ScheduleTable.read(db, rule);
    }

    // --- writing

    @Override
    public void putHead(Head head) {
        tables.shards.put(shard, head);
    }

    @Override
    public void putEntity(Stored stored, boolean overwritten) throws SQLException {
        var table = nouns.get(stored.noun());
        if (Tombstone.of(stored.event()) instanceof Tombstone left) {
            tables.entities.purge(table, stored.id(), tables);
            if (left == Tombstone.NONE) {
                tables.lag.touch(table, stored);
                return;
            }
        }
        var event = tables.entities.apply(table, stored, encoded, overwritten, tables.vectors);
        if (event.isLong()) {
            tables.runs.hasWritten(stored.event().key().run(), event.number());
        }
        lastEvent = event;
        tables.lag.touch(table, stored);
    }

    @Override
    public void addCaused(Stored.Caused caused) throws SQLException {
        // An open run never depends on a history, which may be damaged, so a message that will have runs gets a copy.
        if (!caused.pending() && lastEvent != null && lastEvent.holds(caused.message())) {
            tables.messages.appendDerived(caused.message(), lastEvent.number());
        } else {
            tables.messages.appendCaused(caused.message(), encoded, caused.pending());
        }
        tables.lag.touch(caused.message().id());
    }

    @Override
    public void addMessage(Message message, List<RunRecord> runs) throws SQLException {
        long position = tables.messages.append(message, encoded, shard, false, tables.runs.nextRow(), runs.size());
        tables.lag.touch(message.id());
        insert(runs, position, message);
    }

    // An earlier message may have been refused, and this one must not take its place.
    @Override
    public void addMessageAt(long position, Message message, boolean pending, List<RunRecord> runs)
            throws SQLException {
        if (position != tables.messages.next()) {
            throw WriteConflicts.unknown("message at position", Long.toString(position - 1));
        }
        RowAccess.super.addMessageAt(position, message, pending, runs);
    }

    @Override
    public void addRuns(String source, String message, List<RunRecord> runs) throws SQLException {
        long position = tables.messages.markDispatched(source, message, tables.runs.nextRow(), runs.size());
        insert(runs, position, null);
    }

    private void insert(List<RunRecord> started, long position, @Nullable Message message) {
        for (var run : started) {
            runs.add(run, position, message);
            tables.lag.touch(run.id());
        }
    }

    @Override
    public void putRun(RunRecord run) {
        runs.move(run);
        tables.lag.touch(run.id());
    }

    @Override
    public void putSteps(String run, Collection<StepRecord> steps) {
        steps.forEach(step -> runs.put(run, encoded.step(step)));
        tables.lag.touch(run);
    }

    @Override
    public void putWatermark(int from, long sequence) throws SQLException {
        db.update(
                "INSERT INTO k_lane(shard, peer, delivered, taken) VALUES(?1, ?2, 0, ?3)"
                        + " ON CONFLICT(shard, peer) DO UPDATE SET taken = max(taken, ?3)",
                shard,
                from,
                sequence);
    }

    @Override
    public void putEnvelope(ShardEvent.Posted posted) throws SQLException {
        db.update(
                "INSERT OR REPLACE INTO k_outbox(shard, peer, sequence, envelope) VALUES(?, ?, ?, ?)",
                shard,
                posted.to(),
                posted.sequence(),
                encoded.envelope(posted));
    }

    @Override
    public void deleteEnvelopes(int to, long upTo) throws SQLException {
        db.update("DELETE FROM k_outbox WHERE shard = ? AND peer = ? AND sequence <= ?", shard, to, upTo);
        db.update(
                "INSERT INTO k_lane(shard, peer, delivered, taken) VALUES(?1, ?2, ?3, 0)"
                        + " ON CONFLICT(shard, peer) DO UPDATE SET delivered = max(delivered, ?3)",
                shard,
                to,
                upTo);
    }

    @Override
    public void putDelayed(Message message, Instant due) throws SQLException {
        tables.lag.touch(message.id());
        db.update(
                "INSERT OR REPLACE INTO k_delayed(shard, id, due, message) VALUES(?, ?, ?, ?)",
                shard,
                message.id(),
                TimeColumns.of(due),
                JsonColumns.message(message));
    }

    @Override
    public void deleteDelayed(String message) throws SQLException {
        tables.lag.touch(message);
        db.update("DELETE FROM k_delayed WHERE id = ? AND shard = ?", message, shard);
    }

    @Override
    public void putWait(ShardEvent.Awaiting wait) throws SQLException {
        var address = wait.address();
        db.update(
                "INSERT OR REPLACE INTO k_wait(run, step, shard, type, equals, since, form, digest)"
                        + " VALUES(?, ?, ?, ?, ?, ?, ?, ?)",
                tables.runs.row(wait.run()),
                wait.step(),
                shard,
                wait.type(),
                JsonColumns.equalities(wait.equals()),
                TimeColumns.of(wait.since()),
                address == null ? null : address.form(),
                address == null ? null : address.digest());
        tables.lag.touch(TableLag.WAITS);
    }

    @Override
    public void fileWait(String run, int step, WaitAddress address) throws SQLException {
        if (hasRun(run)) {
            db.update(
                    "UPDATE k_wait SET form = ?, digest = ? WHERE run = ? AND step = ? AND form IS NULL",
                    address.form(),
                    address.digest(),
                    tables.runs.row(run),
                    step);
            tables.lag.touch(TableLag.WAITS);
        }
    }

    @Override
    public void deleteWait(String run, int step) throws SQLException {
        if (hasRun(run)) {
            db.update("DELETE FROM k_wait WHERE run = ? AND step = ?", tables.runs.row(run), step);
            tables.lag.touch(TableLag.WAITS);
        }
    }

    @Override
    public void putEach(String run, int step, EachState state) throws SQLException {
        db.update(
                "INSERT OR REPLACE INTO k_each(run, step, shard, state) VALUES(?, ?, ?, ?)",
                tables.runs.row(run),
                step,
                shard,
                JsonColumns.each(state));
    }

    @Override
    public void deleteEach(String run, int step) throws SQLException {
        db.update("DELETE FROM k_each WHERE run = ? AND step = ?", tables.runs.row(run), step);
    }

    @Override
    public void putFlow(FlowRow row) throws SQLException {
        FlowTable.put(db, shard, row);
    }

    @Override
    public void deleteFlow(String name) throws SQLException {
        FlowTable.delete(db, shard, name);
    }

    @Override
    public void putSchedule(String rule, StoredSchedule schedule) throws SQLException {
        ScheduleTable.write(db, shard, rule, schedule);
    }
}
