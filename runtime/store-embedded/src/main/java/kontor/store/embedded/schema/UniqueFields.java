package kontor.store.embedded.schema;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Shape.FieldShape;
import kontor.store.embedded.sqlite.SqlConnection;

/** Tracks which fields are unique, so that existing values are claimed when a field becomes unique. */
final class UniqueFields {
    /** Recorded for a field whose values are claimed. Any other word means that the claims have another spelling, and are made again. */
    private static final String CLAIMED = "addresses";

    private UniqueFields() {}

    /** Drops the claims of fields that are no longer unique. Returns whether the values of any field have yet to be claimed. */
    static boolean prepare(SqlConnection db, SqliteNounTable table) throws SQLException {
        var prefix = prefix(table);
        var marked = db.list(
                "SELECT substr(name, ?), value FROM k_meta WHERE name >= ? AND name < ?",
                row -> Map.entry(row.getString(1), row.getString(2)),
                prefix.length() + 1,
                prefix,
                // The character after the space that ends the prefix.
                prefix.stripTrailing() + "!");
        var fields = new HashSet<String>();
        unique(table).forEach(field -> fields.add(field.name()));
        for (var mark : marked) {
            if (!mark.getValue().equals(CLAIMED) || !fields.remove(mark.getKey())) {
                db.update("DELETE FROM k_unique WHERE noun = ? AND field = ?", table.number(), mark.getKey());
                db.update("DELETE FROM k_meta WHERE name = ?", prefix + mark.getKey());
            }
        }
        return !fields.isEmpty();
    }

    private static String prefix(SqliteNounTable table) {
        return "unique " + table.number() + " ";
    }

    private static List<FieldShape> unique(SqliteNounTable table) {
        return table.noun().shape().fields().stream().filter(FieldShape::unique).toList();
    }

    /** Records that all values are claimed. */
    static void markClaimed(SqlConnection db, SqliteNounTable table) throws SQLException {
        for (var field : unique(table)) {
            SqliteSchema.putMeta(db, prefix(table) + field.name(), CLAIMED);
        }
    }
}
