package kontor.store.sql;

import java.sql.SQLException;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A noun's table in one snapshot of its database, as a {@link RowSearch} reads it. */
@ApiStatus.Internal
public interface IndexedTable {
    Dialect dialect();

    /** Returns the dialect whose {@link Dialect#source} is a subquery. */
    Dialect over(Sql source);

    /** Returns the dialect whose comparisons an index can answer. */
    Dialect through(TableIndex index);

    /** Returns the indexes that can be read. A deployment may be building or dropping others. */
    List<TableIndex> indexes() throws SQLException;

    /** Returns the table for a query that no index helps. */
    default Sql whole() throws SQLException {
        return Sql.of(dialect().table());
    }

    /** Returns the clauses from FROM to ORDER BY that read a range of this index, and no other. It may include deleted rows. */
    Sql range(TableIndex index, Sql condition, boolean descending);

    /** Returns the expression by which an index refers to a row. */
    String locator();

    /** Returns the FROM and WHERE clauses of the rows whose {@linkplain #locator locators} a query selects, each row once. */
    Sql located(Sql locators);

    /** Runs a query, and returns its only column as keys. */
    List<@Nullable Object> keys(Sql query) throws SQLException;
}
