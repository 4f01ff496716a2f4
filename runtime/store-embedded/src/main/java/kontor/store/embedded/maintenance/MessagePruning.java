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
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.WriterTables;
import org.jspecify.annotations.Nullable;

/** Scans old messages by position. A reader leaves out those that stay, so that the writer has no work with them. */
public final class MessagePruning implements OldMessages<Long> {
    // The newest message is retained, because the next position is derived from it.
    private static final String NEXT =
            "position > ? AND accepted < ? AND position < (SELECT max(position) FROM k_message)"
                    + " ORDER BY position LIMIT ?";
    private static final String LISTED = "position IN (SELECT value FROM json_each(?))";

    private final ReaderPool readers;
    private final LogWriter writer;
    private final Instant before;
    private long position;

    /** A message and its runs, whose rows are consecutive. */
    private record Old(long position, boolean pending, long firstRun, long lastRun, List<RunEnd> runs) {}

    public MessagePruning(ReaderPool readers, LogWriter writer, Instant before) {
        this.readers = readers;
        this.writer = writer;
        this.before = before;
    }

    @Override
    public CompletionStage<Batch<Long>> next(int limit) {
        return readers.read(db -> read(db, NEXT, position, TimeColumns.of(before), limit))
                .thenApply(found -> {
                    position = found.isEmpty() ? position : found.getLast().position();
                    return new Batch<>(
                            allowed(found).stream().map(Old::position).toList(), found.size() < limit);
                });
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
                .filter(one -> Pruning.allows(one.pending(), one.runs(), before))
                .toList();
    }

    private static List<Old> read(SqlConnection db, String which, @Nullable Object... values) throws SQLException {
        var found = new LinkedHashMap<Long, Old>();
        db.list(
                "SELECT m.*, r.state, r.started, r.ended FROM (SELECT position, pending, first_run, first_run + runs - 1 AS last_run"
                        + " FROM k_message WHERE " + which + ") m"
                        + " LEFT JOIN k_run r ON r.run BETWEEN m.first_run AND m.last_run ORDER BY m.position",
                row -> {
                    var read = new Old(
                            row.getLong(1), row.getBoolean(2), row.getLong(3), row.getLong(4), new ArrayList<>());
                    var runs = found.computeIfAbsent(read.position(), _ -> read).runs();
                    var state = row.getString(5);
                    if (state != null) {
                        runs.add(new RunEnd(
                                RowMappers.state(state), TimeColumns.readRequired(row, 6), TimeColumns.read(row, 7)));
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
