package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.where.Filter;
import kontor.store.sql.Dialect;
import kontor.store.sql.IndexedTable;
import kontor.store.sql.RowSearch;
import kontor.store.sql.Sql;
import kontor.store.sql.TableIndex;
import org.jspecify.annotations.Nullable;

/** Reads the indexes of a noun's table for one query, which must be in a {@linkplain Database#snapshot snapshot}. */
record PostgresIndexedTable(Session session, NounTable table) implements IndexedTable {
    // PostgreSQL takes no hints. If it avoids sorting, the order of a range leaves it only one index.
    private static final String VALID = """
            SET LOCAL enable_seqscan = off; SET LOCAL enable_sort = off; SET LOCAL enable_incremental_sort = off;
            SET LOCAL max_parallel_workers_per_gather = 0;
            SELECT (SELECT relname FROM pg_class WHERE oid = indexrelid) FROM pg_index WHERE indisvalid AND indrelid =""";

    /** See {@link RowSearch#narrowed}. */
    static Dialect narrowed(Session session, NounTable table, Filter where) throws SQLException {
        return RowSearch.narrowed(new PostgresIndexedTable(session, table), where);
    }

    @Override
    public Dialect dialect() {
        return new PostgresDialect(table);
    }

    @Override
    public Dialect over(Sql source) {
        return new PostgresDialect(table, List.of(), 0, source);
    }

    @Override
    public Dialect through(TableIndex index) {
        return new NounIndex(table, index).dialect();
    }

    @Override
    public List<TableIndex> indexes() throws SQLException {
        var valid = session.query(VALID + " '" + table.relation() + "'::regclass", row -> row.getString(1));
        return NounIndex.of(table).stream()
                .filter(index -> valid.contains(index.name()))
                .map(NounIndex::index)
                .toList();
    }

    @Override
    public Sql whole() throws SQLException {
        session.update("SET LOCAL enable_seqscan TO DEFAULT; SET LOCAL max_parallel_workers_per_gather TO DEFAULT");
        return Sql.of(table.relation());
    }

    @Override
    public Sql range(TableIndex index, Sql condition, boolean descending) {
        var own = new NounIndex(table, index);
        return Sql.of(
                " FROM " + table.relation() + " WHERE " + own.rows() + " AND ",
                condition,
                " ORDER BY " + own.order(descending));
    }

    @Override
    public String locator() {
        return "ctid";
    }

    @Override
    public Sql located(Sql locators) {
        return Sql.of(" FROM " + table.relation() + " WHERE ctid = ANY(ARRAY(", locators, "))");
    }

    @Override
    public List<@Nullable Object> keys(Sql query) throws SQLException {
        var keys = new ArrayList<@Nullable Object>();
        session.query(query, row -> keys.add(row.getString(1) == null ? null : Session.text(row, 1)));
        return keys;
    }
}
