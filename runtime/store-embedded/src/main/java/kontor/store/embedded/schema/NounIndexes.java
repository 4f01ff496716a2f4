package kontor.store.embedded.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.TableIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The indexes of a noun's table. They are named after its columns, which a rename does not change. */
@ApiStatus.Internal
public record NounIndexes(SqliteNounTable table) {
    private static final Logger LOG = LoggerFactory.getLogger(NounIndexes.class);

    private List<TableIndex> wanted() {
        return TableIndex.of(table.noun(), field -> table.holding(field).kind() != NounColumn.Kind.JSON);
    }

    private List<String> present(SqlConnection db) throws SQLException {
        return db.list("SELECT name FROM pragma_index_list(?)", row -> row.getString(1), table.name());
    }

    /** Returns the noun's indexes, without those that a newer release has dropped. */
    public List<TableIndex> usable(SqlConnection db) throws SQLException {
        var present = present(db);
        return wanted().stream().filter(index -> present.contains(name(index))).toList();
    }

    /** Drops the indexes that the noun does not have, and builds those that the table lacks. */
    void migrate(SqlConnection db) throws SQLException {
        var present = present(db);
        var names = wanted().stream().map(this::name).toList();
        for (var name : present) {
            if (name.startsWith("k_by") && !names.contains(name)) {
                db.exec("DROP INDEX IF EXISTS " + NounColumn.quoted(name));
            }
        }
        var missing = wanted().stream()
                .filter(index -> !present.contains(name(index)))
                .toList();
        long rows = missing.isEmpty() ? 0 : db.number("SELECT max(_row) FROM " + table.relation());
        for (var index : missing) {
            if (rows > 0) {
                LOG.info(
                        "building index {} of {} on {}, by {}: {} rows",
                        missing.indexOf(index) + 1,
                        missing.size(),
                        table.noun().name(),
                        String.join(", ", index.declared()),
                        rows);
            }
            db.exec("CREATE INDEX IF NOT EXISTS " + NounColumn.quoted(name(index)) + " ON " + table.relation() + "("
                    + columns(index, false) + ") WHERE " + index.rows());
        }
        if (rows > 0) {
            LOG.info("the indexes of {} are complete", table.noun().name());
        }
    }

    public String name(TableIndex index) {
        if (index.isPermanent()) {
            return (index.equals(TableIndex.ID) ? "k_id " : "k_created ") + table.name();
        }
        if (index.fields().size() == 1) {
            return (index.equals(TableIndex.UPDATED) ? "k_by_updated " : "k_by_changed ") + table.name();
        }
        return index.declared().stream()
                .map(field -> table.holding(field).name())
                .collect(Collectors.joining(" ", "k_by_then_id " + table.name() + " ", ""));
    }

    /** Returns the columns of an index, as they follow {@code ORDER BY}. */
    public String columns(TableIndex index, boolean descending) {
        return index.fields().stream()
                .map(field -> table.holding(field).comparable() + (descending ? " DESC" : ""))
                .collect(Collectors.joining(", "));
    }
}
