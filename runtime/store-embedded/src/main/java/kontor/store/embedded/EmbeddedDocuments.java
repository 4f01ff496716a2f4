package kontor.store.embedded;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Futures;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.log.TableChange;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.spi.Documents;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** The documents of the embedded store: events in {@code k_journal}, snapshots in {@code k_snapshot}. */
final class EmbeddedDocuments implements Documents {
    private static final String RANGE = " WHERE actor = ? AND sequence BETWEEN ? AND ?";
    private final Writes writer;
    private final Reads readers;

    /** Makes changes durable, like {@link LogWriter}. */
    @FunctionalInterface
    interface Writes {
        CompletionStage<Void> submit(List<TableChange> changes, long bytes);
    }

    /** Runs queries, like {@link ReaderPool}. */
    @FunctionalInterface
    interface Reads {
        <T> CompletionStage<T> read(ReaderPool.Query<T> query);
    }

    EmbeddedDocuments(Writes writer, Reads readers) {
        this.writer = writer;
        this.readers = readers;
    }

    @Override
    public CompletionStage<Boolean> insert(List<Entry> entries) {
        long bytes = entries.stream()
                .mapToLong(entry -> 200 + entry.payload().bytes().length)
                .sum();
        return writer.submit(
                        entries.stream()
                                .<TableChange>map(entry -> tables -> insert(tables.db, entry))
                                .toList(),
                        bytes)
                .thenApply(_ -> true)
                .exceptionallyCompose(failure -> Futures.cause(failure) instanceof KontorException refusal
                                && Code.WRITE_CONFLICT.is(refusal.code())
                        ? CompletableFuture.completedStage(false)
                        : CompletableFuture.failedStage(failure));
    }

    private static void insert(SqlConnection db, Entry entry) throws SQLException {
        try {
            db.update(
                    "INSERT INTO k_journal(actor, sequence, time, writer, manifest, serializer, type, payload,"
                            + " meta_serializer, meta_type, meta) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    entry.actor(),
                    entry.sequence(),
                    entry.time(),
                    entry.writer(),
                    entry.manifest(),
                    entry.payload().serializer(),
                    entry.payload().manifest(),
                    entry.payload().bytes(),
                    entry.meta() == null ? null : entry.meta().serializer(),
                    entry.meta() == null ? null : entry.meta().manifest(),
                    entry.meta() == null ? null : entry.meta().bytes());
        } catch (SQLiteException e) {
            if (e.getResultCode() == SQLiteErrorCode.SQLITE_CONSTRAINT_PRIMARYKEY) {
                // The writer takes back the whole of a refused write, and carries on.
                throw new KontorException(Code.WRITE_CONFLICT, "the number is taken", e);
            }
            throw e;
        }
        db.update(
                "INSERT INTO k_actor(actor, highest) VALUES(?1, ?2)"
                        + " ON CONFLICT(actor) DO UPDATE SET highest = max(highest, ?2)",
                entry.actor(),
                entry.sequence());
    }

    @Override
    public CompletionStage<List<Entry>> scan(Table table, String actor, long from, long to, int limit) {
        var rows = switch (table) {
            case EVENTS -> "writer, manifest FROM k_journal" + RANGE + " ORDER BY sequence";
            case SNAPSHOTS -> "'', '' FROM k_snapshot" + RANGE + " ORDER BY sequence DESC";
        };
        return readers.read(db -> db.list(
                "SELECT sequence, time, serializer, type, payload, meta_serializer, meta_type, meta, " + rows
                        + " LIMIT ?",
                row -> new Entry(
                        actor,
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(9),
                        row.getString(10),
                        new Packed(row.getInt(3), row.getString(4), row.getBytes(5)),
                        meta(row, 6)),
                actor,
                from,
                to,
                limit));
    }

    private static @Nullable Packed meta(ResultSet row, int from) throws SQLException {
        var bytes = row.getBytes(from + 2);
        return bytes == null ? null : new Packed(row.getInt(from), row.getString(from + 1), bytes);
    }

    @Override
    public CompletionStage<Void> delete(Table table, String actor, long from, long to) {
        var sql = "DELETE FROM " + (table == Table.EVENTS ? "k_journal" : "k_snapshot") + RANGE;
        return writer.submit(List.of(tables -> tables.db.update(sql, actor, from, to)), 100);
    }

    @Override
    public CompletionStage<Long> highest(String actor) {
        return readers.read(db -> db.number("SELECT highest FROM k_actor WHERE actor = ?", actor));
    }

    @Override
    public CompletionStage<List<String>> names(String after, int limit) {
        return readers.read(db -> db.list(
                "SELECT actor FROM k_actor WHERE actor > ? ORDER BY actor LIMIT ?",
                row -> row.getString(1),
                after,
                limit));
    }

    @Override
    public CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        return readers.read(db -> db.list(
                "SELECT DISTINCT actor FROM k_snapshot WHERE actor > ? ORDER BY actor LIMIT ?",
                row -> row.getString(1),
                after == null ? "" : after,
                limit));
    }

    @Override
    public CompletionStage<Void> put(Entry snapshot) {
        return writer.submit(
                List.of(tables -> tables.db.update(
                        "INSERT OR REPLACE INTO k_snapshot(actor, sequence, time, serializer, type, payload,"
                                + " meta_serializer, meta_type, meta) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)",
                        snapshot.actor(),
                        snapshot.sequence(),
                        snapshot.time(),
                        snapshot.payload().serializer(),
                        snapshot.payload().manifest(),
                        snapshot.payload().bytes(),
                        snapshot.meta() == null ? null : snapshot.meta().serializer(),
                        snapshot.meta() == null ? null : snapshot.meta().manifest(),
                        snapshot.meta() == null ? null : snapshot.meta().bytes())),
                200L + snapshot.payload().bytes().length);
    }
}
