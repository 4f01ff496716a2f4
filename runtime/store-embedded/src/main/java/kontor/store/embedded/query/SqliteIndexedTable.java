package kontor.store.embedded.query;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.where.Filter;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.schema.NounIndexes;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.Dialect;
import kontor.store.sql.IndexedTable;
import kontor.store.sql.RowSearch;
import kontor.store.sql.Sql;
import kontor.store.sql.TableIndex;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Reads the indexes of a noun's table for one query, which must be in a transaction. */
@ApiStatus.Internal
public final class SqliteIndexedTable implements IndexedTable {
    private final SqlConnection db;
    private final SqliteNounTable table;
    private final NounIndexes indexes;
    private final SqliteDialect dialect;

    SqliteIndexedTable(SqlConnection db, SqliteNounTable table) throws SQLException {
        this.db = db;
        this.table = table;
        this.indexes = new NounIndexes(table);
        this.dialect = new SqliteDialect(db, table);
    }

    /** See {@link RowSearch#narrowed}. */
    public static Dialect narrowed(SqlConnection db, SqliteNounTable table, Filter where) throws SQLException {
        return RowSearch.narrowed(new SqliteIndexedTable(db, table), where);
    }

    @Override
    public Dialect dialect() {
        return dialect;
    }

    @Override
    public Dialect over(Sql source) {
        return new SqliteDialect(dialect, source);
    }

    @Override
    public Dialect through(TableIndex index) {
        return dialect;
    }

    @Override
    public List<TableIndex> indexes() throws SQLException {
        return indexes.usable(db);
    }

    @Override
    public Sql range(TableIndex index, Sql condition, boolean descending) {
        return Sql.of(
                " FROM " + table.relation() + " INDEXED BY " + NounColumn.quoted(indexes.name(index)) + " WHERE ",
                index.equals(TableIndex.ID) ? "" : index.rows() + " AND ",
                condition,
                " ORDER BY " + indexes.columns(index, descending));
    }

    @Override
    public String locator() {
        return "_row";
    }

    @Override
    public Sql located(Sql locators) {
        return Sql.of(" FROM " + table.relation() + " NOT INDEXED WHERE _row IN (", locators, ")");
    }

    @Override
    public List<@Nullable Object> keys(Sql query) throws SQLException {
        var keys = new ArrayList<@Nullable Object>();
        db.forEachRow(query.text(), row -> keys.add(row.getObject(1)), query.values());
        return keys;
    }
}
