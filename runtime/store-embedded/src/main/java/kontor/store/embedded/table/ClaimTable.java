package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.Optional;
import kontor.kernel.port.Store.Claim;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** Reads and writes the claims of unique values. */
public final class ClaimTable {
    private static final String OWNER = "SELECT id FROM k_unique WHERE noun = ? AND field = ? AND value = ?";

    private ClaimTable() {}

    /** Returns the id of the entity that has claimed a value. */
    public static Optional<String> owner(SqlConnection db, SqliteNounTable table, String field, String value)
            throws SQLException {
        return db.first(OWNER, row -> row.getString(1), table.number(), field, value);
    }

    /** Claims a value. Returns the owner's id if another entity has claimed it, or else null. */
    public static @Nullable String claim(SqlConnection db, SqliteNounTable table, Claim claim) throws SQLException {
        var owner = owner(db, table, claim.field(), claim.value());
        if (owner.isEmpty()) {
            db.update(
                    "INSERT INTO k_unique(noun, field, value, id, version) VALUES(?, ?, ?, ?, ?)",
                    table.number(),
                    claim.field(),
                    claim.value(),
                    claim.id(),
                    claim.version());
            return null;
        }
        if (!owner.get().equals(claim.id())) {
            return owner.get();
        }
        db.update(
                "UPDATE k_unique SET version = max(version, ?) WHERE noun = ? AND field = ? AND value = ?",
                claim.version(),
                table.number(),
                claim.field(),
                claim.value());
        return null;
    }

    public static void handOver(SqlConnection db, SqliteNounTable table, Claim claim, String heir) throws SQLException {
        db.update(
                "UPDATE k_unique SET id = ?, version = 0 WHERE noun = ? AND field = ? AND value = ? AND id = ? AND version <= ?",
                heir,
                table.number(),
                claim.field(),
                claim.value(),
                claim.id(),
                claim.version());
    }

    public static void release(SqlConnection db, SqliteNounTable table, Claim claim) throws SQLException {
        db.update(
                "DELETE FROM k_unique WHERE noun = ? AND field = ? AND value = ? AND id = ? AND version <= ?",
                table.number(),
                claim.field(),
                claim.value(),
                claim.id(),
                claim.version());
    }
}
