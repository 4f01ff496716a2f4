package kontor.store.postgres;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import kontor.kernel.backend.Parallel;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.port.Vectors;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.SearchSize;
import kontor.store.sql.Sql;
import kontor.store.sql.WhereSql;
import org.jspecify.annotations.Nullable;

/** The vectors of entities, as little-endian floats. A search compares those of all matching rows in the node, and needs no extension. */
final class Embeddings {
    private static final int PER_FETCH = 500;
    private static final Comparator<Map.Entry<String, Double>> NEAREST_FIRST =
            Map.Entry.<String, Double>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry::getKey, RowOrder::compareIds);

    private Embeddings() {}

    static float[] vector(byte[] bytes) {
        var vector = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(vector);
        return vector;
    }

    /** An entity's vector as it is stored. */
    @SuppressWarnings("ArrayRecordComponent")
    record Put(NounTable table, String id, long version, byte[] bytes) {
        static Put of(NounTable table, String id, long version, float[] vector) {
            var bytes = ByteBuffer.allocate(vector.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            bytes.asFloatBuffer().put(vector);
            return new Put(table, id, version, bytes.array());
        }

        // The lock makes a delete of the entity either come first, or see the vector. Only the primary key has this
        // order.
        private Sql statement(String waiting) {
            return Sql.of(
                    new Sql(
                            "INSERT INTO {schema}.vector AS v SELECT ?, id, ?, ?",
                            List.of(table.number(), version, bytes)),
                    " FROM " + table.relation() + " WHERE id",
                    Session.anyOf(List.of(id)),
                    " AND _deleted = 0 ORDER BY id FOR SHARE" + waiting + " ON CONFLICT (noun, id) DO UPDATE"
                            + " SET version = excluded.version, vector = excluded.vector WHERE excluded.version >= v.version");
        }
    }

    /** Puts vectors, and returns them. It never waits for a row while it holds another, which could lock it with the writer. */
    static List<Put> put(Session session, List<Put> vectors) throws SQLException {
        var skipped = Database.transaction(session, _ -> {
            Writers.beginUpkeep(session);
            var rest = new ArrayList<Put>();
            for (var one : vectors) {
                if (session.update(one.statement(" SKIP LOCKED")) == 0) {
                    rest.add(one);
                }
            }
            return rest;
        });
        for (var one : skipped) {
            Writers.despiteLocks(
                    session, _ -> Database.atomically(session, List.of(Batch.SETTINGS, one.statement("")), _ -> true));
        }
        return vectors;
    }

    static List<Scored> nearest(Session session, NounTable table, float[] vector, Filter where, int limit)
            throws SQLException {
        var nearest = new TreeSet<>(NEAREST_FIRST);
        session.stream(
                Sql.of(
                        "SELECT id, vector FROM {schema}.vector WHERE noun = " + table.number()
                                + " AND length(vector) = " + vector.length * Float.BYTES + " AND id IN (SELECT id",
                        WhereSql.from(PostgresIndexedTable.narrowed(session, table, where), where),
                        ")"),
                PER_FETCH,
                row -> {
                    nearest.add(Map.entry(Session.text(row, 1), Vectors.cosine(vector(row.getBytes(2)), vector)));
                    if (nearest.size() > limit) {
                        nearest.removeLast();
                    }
                    return true;
                });
        if (nearest.isEmpty()) {
            refuseOtherModel(session, table, vector.length);
        }
        return rows(session, table, nearest, new SearchSize(table.noun().name(), limit));
    }

    private static List<Scored> rows(
            Session session, NounTable table, Collection<Map.Entry<String, Double>> scores, SearchSize size)
            throws SQLException {
        var found = new ArrayList<Scored>();
        for (var some : Parallel.chunks(scores, 32)) {
            var rows =
                    table.entities(session, some.stream().map(Map.Entry::getKey).toList());
            for (var score : some) {
                var row = new EntityRow(score.getKey(), Objects.requireNonNull(rows.get(score.getKey())));
                size.add(row);
                found.add(new Scored(row, score.getValue()));
            }
        }
        return found;
    }

    private static void refuseOtherModel(Session session, NounTable table, int length) throws SQLException {
        var lengths = session.query(
                "SELECT DISTINCT length(vector) FROM {schema}.vector WHERE noun = ? AND length(vector) > 0",
                row -> row.getInt(1) / Float.BYTES,
                table.number());
        if (!lengths.isEmpty() && !lengths.contains(length)) {
            throw new KontorException(
                    Code.OTHER_EMBEDDING_MODEL,
                    "no " + table.noun().name() + " has a vector of " + length
                            + " numbers; another model made those that there are");
        }
    }

    static List<String> missing(Session session, NounTable table, int length, @Nullable String after, int limit)
            throws SQLException {
        return session.query(
                "SELECT id FROM " + table.relation() + " n WHERE _deleted = 0 AND id > ? AND NOT EXISTS (SELECT FROM"
                        + " {schema}.vector v WHERE noun = ? AND v.id = n.id AND length(vector) IN (0, ?))"
                        + " ORDER BY id LIMIT ?",
                row -> Session.text(row, 1),
                after == null ? "" : after,
                table.number(),
                length * Float.BYTES,
                limit);
    }
}
