package kontor.store.embedded.maintenance;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.Pruning;
import kontor.kernel.backend.Pruning.RunEnd;
import kontor.kernel.port.PrunePlan;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.WriterTables;
import org.jspecify.annotations.Nullable;

/**
 * Scans old messages by position; while some types are held, one type after another. A reader leaves out those that stay, so that the
 * writer has no work with them.
 */
public final class MessagePruning implements OldMessages<Long> {
    // The newest message is retained, because the next position is derived from it.
    private static final String NEXT =
            " AND position > ? AND position < (SELECT max(position) FROM k_message) ORDER BY position LIMIT ?";
    private static final String NEXT_TYPE = "SELECT type FROM k_message WHERE type > ? ORDER BY type LIMIT 1";
    private static final String LISTED = "position IN (SELECT value FROM json_each(?))";

    private final ReaderPool readers;
    private final LogWriter writer;
    private final PrunePlan plan;
    private @Nullable String type = "";
    private long position;

    /** A message and its runs, whose rows are consecutive. */
    private record Old(
            long position, PrunePlan.Old message, boolean pending, long firstRun, long lastRun, List<RunEnd> runs) {}

    public MessagePruning(ReaderPool readers, LogWriter writer, Instant before) {
        this(readers, writer, () -> before);
    }

    public MessagePruning(ReaderPool readers, LogWriter writer, PrunePlan plan) {
        this.readers = readers;
        this.writer = writer;
        this.plan = plan;
    }

    @Override
    public CompletionStage<Batch<Long>> next(int limit) {
        return readers.read(db -> plan.held().isEmpty() ? ofAllTypes(db, limit) : ofOneType(db, limit))
                .thenCompose(found -> {
                    var offered = new LinkedHashMap<Long, PrunePlan.Old>();
                    allowed(found.candidates()).forEach(one -> offered.put(one.position(), one.message()));
                    return plan.approve(offered).thenApply(approved -> new Batch<>(approved, found.last()));
                });
    }

    private Batch<Old> ofAllTypes(SqlConnection db, int limit) throws SQLException {
        var found = read(db, "accepted < ?" + NEXT, TimeColumns.of(plan.before()), position, limit);
        position = found.isEmpty() ? position : found.getLast().position();
        return new Batch<>(found, found.size() < limit);
    }

    // Positions roughly follow the times, which have no index. So a type ends at a batch without an old message.
    private Batch<Old> ofOneType(SqlConnection db, int limit) throws SQLException {
        var found = read(db, "type = ?" + NEXT, type, position, limit);
        if (found.size() == limit && found.stream().anyMatch(this::isOld)) {
            position = found.getLast().position();
        } else {
            position = 0;
            type = db.first(NEXT_TYPE, row -> row.getString(1), type).orElse(null);
        }
        return new Batch<>(found, type == null);
    }

    private boolean isOld(Old one) {
        return one.message().accepted().isBefore(plan.cutoff(one.message().type()));
    }

    @Override
    public CompletionStage<Long> delete(List<Long> positions) {
        var deleted = new AtomicLong();
        return writer.submitUnlogged(tables -> deleted.set(delete(tables, positions)))
                .thenApply(_ -> deleted.get());
    }

    private long delete(WriterTables tables, List<Long> positions) throws SQLException {
        var gone = allowed(read(tables.db, LISTED, positions.toString()));
        for (var one : gone) {
            tables.db.update("DELETE FROM k_message WHERE position = ?", one.position());
            if (!one.runs().isEmpty()) {
                tables.db.update("DELETE FROM k_step WHERE run BETWEEN ? AND ?", one.firstRun(), one.lastRun());
                tables.db.update("DELETE FROM k_run WHERE run BETWEEN ? AND ?", one.firstRun(), one.lastRun());
            }
        }
        tables.runs.clearCache();
        return gone.size();
    }

    private List<Old> allowed(List<Old> found) {
        return found.stream()
                .filter(one -> isOld(one) && Pruning.allows(one.pending(), one.runs(), plan.before()))
                .toList();
    }

    private static List<Old> read(SqlConnection db, String which, @Nullable Object... values) throws SQLException {
        var found = new LinkedHashMap<Long, Old>();
        db.list(
                "SELECT m.*, r.state, r.started, r.ended FROM (SELECT position, pending, first_run, first_run + runs - 1 AS last_run"
                        + ", type, id, accepted, source FROM k_message WHERE " + which + ") m"
                        + " LEFT JOIN k_run r ON r.run BETWEEN m.first_run AND m.last_run ORDER BY m.position",
                row -> {
                    var read = new Old(
                            row.getLong(1),
                            new PrunePlan.Old(
                                    row.getString(5),
                                    row.getString(8),
                                    row.getString(6),
                                    TimeColumns.readRequired(row, 7)),
                            row.getBoolean(2),
                            row.getLong(3),
                            row.getLong(4),
                            new ArrayList<>());
                    var runs = found.computeIfAbsent(read.position(), _ -> read).runs();
                    var state = row.getString(9);
                    if (state != null) {
                        runs.add(new RunEnd(
                                RowMappers.state(state), TimeColumns.readRequired(row, 10), TimeColumns.read(row, 11)));
                    }
                    return read;
                },
                values);
        return List.copyOf(found.values());
    }

    @Override
    public CompletionStage<?> finish() {
        return Vacuum.reclaim(writer, 0);
    }
}
