package kontor.store.cassandra.query;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.CqlVector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.port.Vectors;
import kontor.kernel.where.Filter;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTable.Selection;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.cassandra.entity.VectorColumns;
import org.jspecify.annotations.Nullable;

/** Stores and searches the embeddings of entities, as vectors in their rows. {@link VectorStamp} orders their writes. */
public final class CassandraEmbeddings {
    private static final long EPOCH_MILLIS =
            Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    private final Cql cql;
    private final NounTables nouns;
    private final VectorColumns columns;
    private final AtomicLong clock = new AtomicLong();
    private final NearestRows.Limits limits;

    public CassandraEmbeddings(Cql cql, NounTables nouns) {
        this(cql, nouns, NearestRows.Limits.DEFAULT);
    }

    CassandraEmbeddings(Cql cql, NounTables nouns, NearestRows.Limits limits) {
        this.cql = cql;
        this.nouns = nouns;
        this.columns = new VectorColumns(cql);
        this.limits = limits;
    }

    VectorColumns columns() {
        return columns;
    }

    Cql cql() {
        return cql;
    }

    /** Returns a write timestamp. For the same version, later calls return later timestamps. */
    private long writeTimestamp(long version) {
        long now = clock.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis() - EPOCH_MILLIS));
        return VectorStamp.usual(version, now);
    }

    /** See {@link kontor.kernel.port.Store#embed}. */
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        var table = nouns.get(noun);

        return NounQuery.readRow(cql, table.some(List.of()), id).thenCompose(row -> {
            // The vector of a high version outlasts the purge of its row, and has to be cleared.
            if (row.isEmpty() || (vector.length > 0 && !NounTable.exists(row.get()))) {
                return CompletableFuture.completedStage(null);
            }
            return vector.length > 0
                    ? columns.ensure(table, vector.length)
                            .thenCompose(_ -> write(table, id, version, Vectors.unit(vector)))
                    : clear(table, id, version);
        });
    }

    /** Clears the embedding of an entity, if it is of this version or an earlier one. */
    CompletionStage<Void> clear(NounTable table, String id, long version) {
        return write(table, id, version, new float[0]);
    }

    private CompletionStage<Void> write(NounTable table, String id, long version, float[] vector) {
        long usual = writeTimestamp(version);
        return writeAt(usual, table, id, version, vector)
                .thenCompose(_ -> VectorStamp.read(cql, table, id))
                .thenCompose(stamp -> stamp.hides(version, usual)
                        ? writeAt(stamp.lifted(version), table, id, version, vector)
                        : CompletableFuture.completedStage(null));
    }

    private CompletionStage<Void> writeAt(long timestamp, NounTable table, String id, long version, float[] vector) {
        var values = new ArrayList<@Nullable Object>();
        var sql = new StringBuilder("UPDATE " + Cql.quoted(table.relation()) + " USING TIMESTAMP ? SET \""
                + NounTable.EMBEDDED_VERSION + "\" = ?, \"" + NounTable.LENGTH + "\" = ?");
        values.add(timestamp);
        values.add(version);
        values.add(vector.length);
        var lengths = new java.util.TreeSet<>(columns.lengths(table));
        if (vector.length > 0) {
            lengths.add(vector.length);
        }
        for (int length : lengths) {
            sql.append(", ").append(Cql.quoted(VectorColumns.name(length))).append(" = ?");
            values.add(length == vector.length ? cqlVector(vector) : null);
        }
        values.add(NounTable.slot(id));
        values.add(id);
        sql.append(" WHERE \"" + NounTable.SLOT + "\" = ? AND id = ?");
        return cql.run(sql.toString(), values.toArray());
    }

    static CqlVector<Float> cqlVector(float[] vector) {
        var numbers = new ArrayList<Float>(vector.length);
        for (float number : vector) {
            numbers.add(number);
        }
        return CqlVector.newInstance(numbers);
    }

    /** Adds the columns of the embedding to a selection. */
    static Selection withEmbedding(NounTable table, Selection selection, int length) {
        return table.with(selection, NounTable.EMBEDDED_VERSION, NounTable.LENGTH, VectorColumns.name(length));
    }

    /**
     * Returns a selected row's vector, or null unless it has this length and belongs to the entity's current
     * incarnation.
     */
    static float @Nullable [] vector(Selection selection, Row row, int length) {
        int first = NounTable.extra(selection, 0);
        if (!NounTable.exists(row)
                || row.isNull(first)
                || row.getLong(first) < NounTable.born(row)
                || row.getInt(first + 1) != length
                || row.isNull(first + 2)) {
            return null;
        }
        var numbers = row.getVector(first + 2, Float.class);
        if (numbers == null) {
            return null;
        }
        var vector = new float[length];
        for (int i = 0; i < length; i++) {
            vector[i] = numbers.get(i);
        }
        return vector;
    }

    /** See {@link kontor.kernel.port.Store#nearest}. */
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        var table = nouns.get(noun);
        return new NearestRows(this, table, Vectors.unit(vector), where, limit, limits).find();
    }

    /** Returns the ids, after the given one, of entities that have no embedding or one of another length. */
    public CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        var selection = table.with(table.some(List.of()), NounTable.EMBEDDED_VERSION, NounTable.LENGTH);
        int first = NounTable.extra(selection, 0);
        return new NounQuery(cql, table, Filter.EVERY, selection, Long.MAX_VALUE)
                .inOrder(
                        after,
                        limit,
                        row -> NounTable.exists(row)
                                && (row.isNull(first)
                                        || row.getLong(first) < NounTable.born(row)
                                        || (row.getInt(first + 1) != 0 && row.getInt(first + 1) != length)))
                .thenApply(rows -> rows.stream().map(NounTable::id).toList());
    }
}
