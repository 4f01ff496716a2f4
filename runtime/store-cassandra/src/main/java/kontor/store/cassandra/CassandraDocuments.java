package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.kernel.backend.Parallel;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Retries;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.spi.Documents;
import org.jspecify.annotations.Nullable;

/**
 * The documents of a keyspace. An actor's events are one partition, so a conditional
 * batch adds several of them atomically; these actors are few, and have few events. {@code k_actor} lists the actors in
 * order.
 */
final class CassandraDocuments implements Documents {
    private static final String COLUMNS = "sequence, time, serializer, type, payload, meta_serializer, meta_type, meta";
    private static final String RANGE = " WHERE actor = ? AND sequence >= ? AND sequence <= ?";

    private final Cql cql;
    private final Retries retries;
    private final PendingWrites pendingWrites;
    private final Set<String> listed = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<String, CompletableFuture<Boolean>> lastWrites = new ConcurrentHashMap<>();

    CassandraDocuments(Cql cql, Retries retries, PendingWrites pendingWrites) {
        this.cql = cql;
        this.retries = retries;
        this.pendingWrites = pendingWrites;
    }

    static List<String> ddl() {
        return List.of(
                """
                CREATE TABLE IF NOT EXISTS k_journal (actor text, sequence bigint, highest bigint static, time bigint,
                  writer text, manifest text, serializer int, type text, payload blob, meta_serializer int,
                  meta_type text, meta blob, PRIMARY KEY (actor, sequence))""", "CREATE TABLE IF NOT EXISTS k_actor (slot int, actor text, PRIMARY KEY (slot, actor))", """
                CREATE TABLE IF NOT EXISTS k_snapshot (actor text, sequence bigint, time bigint, serializer int, type text,
                  payload blob, meta_serializer int, meta_type text, meta blob, PRIMARY KEY (actor, sequence))
                  WITH CLUSTERING ORDER BY (sequence DESC)""");
    }

    @Override
    public CompletionStage<Boolean> insert(List<Entry> entries) {
        var actor = entries.getFirst().actor();
        return inOrder(actor, () -> listed(actor).thenCompose(_ -> retries.retry(() -> insertAll(entries))));
    }

    // An actor's writes run one at a time, because the last one sets the highest sequence.
    private CompletionStage<Boolean> inOrder(String actor, Supplier<CompletionStage<Boolean>> write) {
        var next = lastWrites.compute(
                actor,
                (_, before) -> before == null
                        ? write.get().toCompletableFuture()
                        : before.exceptionally(_ -> false).thenCompose(_ -> write.get()));
        next.whenComplete((_, _) -> lastWrites.remove(actor, next));
        return pendingWrites.add(next);
    }

    private CompletionStage<Void> listed(String actor) {
        if (listed.contains(actor)) {
            return CompletableFuture.completedStage(null);
        }
        return retries.retry(() -> cql.run("INSERT INTO k_actor (slot, actor) VALUES (0, ?)", actor))
                .thenAccept(_ -> listed.add(actor));
    }

    private CompletionStage<Boolean> insertAll(List<Entry> entries) {
        var last = entries.getLast();
        var stages = new ArrayList<CompletionStage<BoundStatement>>();
        for (var entry : entries) {
            stages.add(insert(entry));
        }
        stages.add(cql.bound("UPDATE k_journal SET highest = ? WHERE actor = ?", last.sequence(), last.actor()));
        return Parallel.all(stages)
                .thenCompose(this::conditional)
                .thenCompose(
                        answer -> answer.wasApplied() ? CompletableFuture.completedStage(true) : isStored(entries));
    }

    // The stored events may be this very write, if the response to an earlier attempt was lost.
    private CompletionStage<Boolean> isStored(List<Entry> entries) {
        var first = entries.getFirst();
        return scan(
                        Table.EVENTS,
                        first.actor(),
                        first.sequence(),
                        entries.getLast().sequence(),
                        entries.size())
                .thenApply(stored -> same(stored, entries));
    }

    private static boolean same(List<Entry> stored, List<Entry> written) {
        if (stored.size() != written.size()) {
            return false;
        }
        for (int i = 0; i < stored.size(); i++) {
            var found = stored.get(i);
            var entry = written.get(i);
            if (entry.writer().isEmpty()
                    || !found.writer().equals(entry.writer())
                    || found.time() != entry.time()
                    || !Arrays.equals(found.payload().bytes(), entry.payload().bytes())) {
                return false;
            }
        }
        return true;
    }

    private CompletionStage<BoundStatement> insert(Entry entry) {
        var meta = entry.meta();
        return cql.bound(
                "INSERT INTO k_journal (actor, sequence, time, writer, manifest, serializer, type, payload,"
                        + " meta_serializer, meta_type, meta) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) IF NOT EXISTS",
                entry.actor(),
                entry.sequence(),
                entry.time(),
                entry.writer(),
                entry.manifest(),
                entry.payload().serializer(),
                entry.payload().manifest(),
                ByteBuffer.wrap(entry.payload().bytes()),
                meta == null ? null : meta.serializer(),
                meta == null ? null : meta.manifest(),
                meta == null ? null : ByteBuffer.wrap(meta.bytes()));
    }

    @Override
    public CompletionStage<List<Entry>> scan(Table table, String actor, long from, long to, int limit) {
        var columns = table == Table.EVENTS ? ", writer, manifest FROM k_journal" : " FROM k_snapshot";
        return cql.all("SELECT " + COLUMNS + columns + RANGE + " LIMIT ?", actor, from, to, limit)
                .thenApply(rows ->
                        rows.stream().map(row -> entry(table, actor, row)).toList());
    }

    private static Entry entry(Table table, String actor, Row row) {
        return new Entry(
                actor,
                row.getLong("sequence"),
                row.getLong("time"),
                table == Table.EVENTS ? text(row, "writer") : "",
                table == Table.EVENTS ? text(row, "manifest") : "",
                payload(row),
                meta(row));
    }

    private static Packed payload(Row row) {
        return new Packed(row.getInt("serializer"), text(row, "type"), bytes(row, "payload"));
    }

    private static @Nullable Packed meta(Row row) {
        return row.isNull("meta")
                ? null
                : new Packed(row.getInt("meta_serializer"), text(row, "meta_type"), bytes(row, "meta"));
    }

    private static String text(Row row, String column) {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static byte[] bytes(Row row, String column) {
        var buffer = Objects.requireNonNull(row.getByteBuffer(column), column);
        var bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Override
    public CompletionStage<Void> delete(Table table, String actor, long from, long to) {
        return switch (table) {
            case EVENTS -> inOrder(actor, () -> deleteEvents(actor, from, to)).thenRun(() -> {});
            case SNAPSHOTS -> pendingWrites.add(deleteSnapshots(actor, from, to));
        };
    }

    // Conditional, like the inserts: another clock could give a plain delete an earlier timestamp than theirs.
    private CompletionStage<Boolean> deleteEvents(String actor, long from, long to) {
        return highest(actor)
                .thenCompose(highest -> highest == 0
                        ? CompletableFuture.completedStage(true)
                        : retries.retry(() -> deleteEvents(actor, from, to, highest)))
                // Another node may have appended in the meantime.
                .thenCompose(
                        applied -> applied ? CompletableFuture.completedStage(true) : deleteEvents(actor, from, to));
    }

    private CompletionStage<Boolean> deleteEvents(String actor, long from, long to, long highest) {
        return Parallel.all(List.of(
                        cql.bound(
                                "UPDATE k_journal SET highest = ? WHERE actor = ? IF highest = ?",
                                highest,
                                actor,
                                highest),
                        cql.bound("DELETE FROM k_journal" + RANGE, actor, from, to)))
                .thenCompose(this::conditional)
                .thenApply(AsyncResultSet::wasApplied);
    }

    private CompletionStage<AsyncResultSet> conditional(List<BoundStatement> statements) {
        return cql.execute(BatchStatement.builder(BatchType.UNLOGGED)
                .addStatements(List.copyOf(statements))
                .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                .setSerialConsistencyLevel(DefaultConsistencyLevel.SERIAL)
                .setIdempotence(false)
                .build());
    }

    @Override
    public CompletionStage<Long> highest(String actor) {
        return cql.first("SELECT highest FROM k_journal WHERE actor = ? LIMIT 1", actor)
                .thenApply(row -> row.map(found -> found.getLong("highest")).orElse(0L));
    }

    @Override
    public CompletionStage<List<String>> names(String after, int limit) {
        return cql.all("SELECT actor FROM k_actor WHERE slot = 0 AND actor > ? LIMIT ?", after, limit)
                .thenApply(rows -> rows.stream().map(row -> text(row, "actor")).toList());
    }

    @Override
    public CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        var select = "SELECT DISTINCT actor FROM k_snapshot";
        return (after == null
                        ? cql.all(select + " LIMIT ?", limit)
                        : cql.all(select + " WHERE token(actor) > token(?) LIMIT ?", after, limit))
                .thenApply(rows -> rows.stream().map(row -> text(row, "actor")).toList());
    }

    @Override
    public CompletionStage<Void> put(Entry snapshot) {
        var meta = snapshot.meta();
        return pendingWrites.add(retries.retry(() -> cql.run(
                "INSERT INTO k_snapshot (actor, " + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                snapshot.actor(),
                snapshot.sequence(),
                snapshot.time(),
                snapshot.payload().serializer(),
                snapshot.payload().manifest(),
                ByteBuffer.wrap(snapshot.payload().bytes()),
                meta == null ? null : meta.serializer(),
                meta == null ? null : meta.manifest(),
                meta == null ? null : ByteBuffer.wrap(meta.bytes()))));
    }

    // Row by row: the tombstone of a range would also hide what a node with a slower clock puts there later.
    private CompletionStage<Void> deleteSnapshots(String actor, long from, long to) {
        return cql.all("SELECT sequence FROM k_snapshot" + RANGE, actor, from, to)
                .thenCompose(rows -> Parallel.each(
                        rows,
                        8,
                        row -> retries.retry(() -> cql.run(
                                "DELETE FROM k_snapshot WHERE actor = ? AND sequence = ?",
                                actor,
                                row.getLong("sequence")))));
    }
}
