package kontor.store.embedded.table;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** Writes embeddings. A listener, which updates the vectors in memory, receives the changes in order once they are committed. */
public final class VectorTable {
    private final SqlConnection db;
    private final Consumer<List<VectorChange>> listener;
    private final List<VectorChange> uncommitted = new ArrayList<>();

    VectorTable(SqlConnection db, Consumer<List<VectorChange>> listener) {
        this.db = db;
        this.listener = listener;
    }

    /**
     * A vector that was written, or was deleted with its entity.
     *
     * @param noun the number of the noun's table
     * @param row the number of the entity's row
     * @param version the entity's version that the vector belongs to
     * @param vector the vector; empty if it was all zeros, null if it was deleted
     */
    public record VectorChange(int noun, long row, long version, float @Nullable [] vector) {}

    static byte[] bytes(float[] vector) {
        var bytes = ByteBuffer.allocate(vector.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(vector);
        return bytes.array();
    }

    public static float[] vector(byte[] bytes) {
        var vector = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(vector);
        return vector;
    }

    /** A vector in both forms: floats for memory, and a blob for the database. */
    public record EncodedVector(SqliteNounTable table, String id, long version, float[] vector, byte[] blob) {
        public static EncodedVector of(SqliteNounTable table, String id, long version, float[] vector) {
            return new EncodedVector(table, id, version, vector, VectorTable.bytes(vector));
        }

        public int bytes() {
            return 200 + blob.length;
        }
    }

    public void embed(EncodedVector encoded) throws SQLException {
        var table = encoded.table();
        long row = db.number("SELECT _row FROM " + table.relation() + " WHERE id = ? AND _deleted = 0", encoded.id());
        if (row == 0) {
            return;
        }
        long written = db.update(
                "INSERT INTO k_vector(noun, entity, version, vector) VALUES(?, ?, ?, ?)"
                        + " ON CONFLICT(noun, entity) DO UPDATE SET version = excluded.version, vector = excluded.vector"
                        + " WHERE excluded.version >= version",
                table.number(),
                row,
                encoded.version(),
                encoded.blob());
        if (written > 0) {
            uncommitted.add(new VectorChange(table.number(), row, encoded.version(), encoded.vector()));
        }
    }

    /** Returns the ids, in order, of entities that have no vector or one of another length. */
    public static List<String> notEmbedded(
            SqlConnection db, SqliteNounTable table, int length, @Nullable String after, int limit)
            throws SQLException {
        return db.list(
                "SELECT n.id FROM " + table.relation()
                        + " AS n LEFT JOIN k_vector AS v ON v.noun = ? AND v.entity = n._row"
                        + " WHERE n._deleted = 0 AND n.id > ? AND (v.entity IS NULL OR length(v.vector) NOT IN (0, ?))"
                        + " ORDER BY n.id LIMIT ?",
                row -> row.getString(1),
                table.number(),
                after == null ? "" : after,
                length * Float.BYTES,
                limit);
    }

    void drop(SqliteNounTable table, long row, long version) throws SQLException {
        if (db.update("DELETE FROM k_vector WHERE noun = ? AND entity = ?", table.number(), row) > 0) {
            uncommitted.add(new VectorChange(table.number(), row, version, null));
        }
    }

    /** Returns the number of changes in the transaction so far. */
    int savepoint() {
        return uncommitted.size();
    }

    /** Discards the changes since a savepoint, after a rollback. */
    void rollBackTo(int savepoint) {
        uncommitted.subList(savepoint, uncommitted.size()).clear();
    }

    /** Passes the transaction's changes to the listener, once they are committed. */
    public void committed() {
        if (!uncommitted.isEmpty()) {
            listener.accept(List.copyOf(uncommitted));
            uncommitted.clear();
        }
    }
}
