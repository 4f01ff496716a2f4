package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.port.Store.Claim;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/** Reads and writes the claims of unique values. */
public final class ClaimTable {
    private static final String OWNER = "SELECT id FROM k_unique WHERE noun = ? AND field = ? AND value = ?";

    private ClaimTable() {}

    /** A change of a claim, which is applied on the writer's thread. */
    @FunctionalInterface
    public interface ClaimChange {
        void apply(SqlConnection db, SqliteNounTable table) throws SQLException;
    }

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

    public static void release(SqlConnection db, SqliteNounTable table, Claim claim) throws SQLException {
        db.update(
                "DELETE FROM k_unique WHERE noun = ? AND field = ? AND value = ? AND id = ? AND version <= ?",
                table.number(),
                claim.field(),
                claim.value(),
                claim.id(),
                claim.version());
    }

    /** An entity's current state, with its row number. */
    public record ExistingEntity(long row, String id, EntityState entity) {}

    /** Returns the entities in a range of rows, in row order: if several share a value, the first one keeps it. */
    public static List<ExistingEntity> existing(
            SqlConnection db, SqliteNounTable table, long after, long until, int limit) throws SQLException {
        return db.list(
                table.select() + " WHERE _row > ? AND _row <= ? AND _deleted = 0 ORDER BY _row LIMIT ?",
                row -> new ExistingEntity(row.getLong(1), row.getString(2), table.entity(row)),
                after,
                until,
                limit);
    }

    /** Claims the unique values of these entities. Returns a sentence for each entity that shares a value with another. */
    public static List<String> claimExisting(SqlConnection db, SqliteNounTable table, List<ExistingEntity> entities)
            throws SQLException {
        var problems = new ArrayList<String>();
        for (var one : entities) {
            var problem = claimAll(db, table, one.id(), one.entity());
            if (problem != null) {
                problems.add(problem);
            }
        }
        return problems;
    }

    /** Claims the unique values of an entity. Returns a sentence if another entity owns one of them. */
    private static @Nullable String claimAll(SqlConnection db, SqliteNounTable table, String id, EntityState entity)
            throws SQLException {
        String problem = null;
        for (var value : UniqueValues.held(table.noun(), entity)) {
            var owner = claim(db, table, UniqueValues.claim(table.noun(), id, value, entity.version()));
            problem = owner == null ? problem : duplicateProblem(table, id, value, owner);
        }
        return problem;
    }

    /** Returns the problem with an entity's claims, or null if there is none. */
    public static @Nullable String check(SqlConnection db, SqliteNounTable table, String id, EntityState entity)
            throws SQLException {
        for (var value : UniqueValues.held(table.noun(), entity)) {
            var owner = owner(db, table, value.field(), value.text());
            if (owner.isEmpty()) {
                return name(table, id) + ": its " + value.field() + " '" + value.text()
                        + "' is not claimed; `kontor rebuild " + table.noun().name() + "` claims it";
            }
            if (!owner.get().equals(id)) {
                return duplicateProblem(table, id, value, owner.get());
            }
        }
        return null;
    }

    private static String duplicateProblem(SqliteNounTable table, String id, UniqueValues.Value value, String owner) {
        return name(table, id) + ": its " + value.field() + " '" + value.text() + "' is claimed by '" + owner
                + "', and only one may have it; change one of the two";
    }

    private static String name(SqliteNounTable table, String id) {
        return table.noun().name() + " '" + id + "'";
    }
}
