package kontor.store.embedded.query;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.where.Filter;
import kontor.sdk.words.Sort;
import kontor.store.advice.WastefulQueries;
import kontor.store.advice.WastefulQueries.Watch;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.RowSearch;
import kontor.store.sql.TableIndex;
import org.jspecify.annotations.Nullable;

/** Estimates the rows that a query reads from the steps of SQLite's virtual machine, because the driver offers no count of rows. */
public final class QueryMeter {
    private static final long STEPS_PER_ROW = 3;
    private static final int STEPS_PER_COMPARISON = 2;
    private static final int STEPS_TO_SORT_A_ROW = 6;
    private static final int STEPS_THROUGH_AN_INDEX = 16;
    private static final int STEPS_TO_RETURN_A_ROW = 50;
    private static final int STEPS_PER_LISTED_VALUE = 10;

    private final SqlConnection db;
    private final Watch watch;
    private final Filter where;
    private final SqliteNounTable table;
    private final List<Sort<?>> sorts;
    private final long start;

    /** Begins to measure. */
    public QueryMeter(SqlConnection db, WastefulQueries log, SqliteNounTable table, Filter where, List<Sort<?>> sorts) {
        this.db = db;
        this.watch = log.watch(table.noun(), where, sorts);
        this.where = where;
        this.table = table;
        this.sorts = sorts;
        this.start = db.steps();
    }

    /** Reports a page of so many rows. */
    void listed(long rows) throws SQLException {
        report(rows, sorts.isEmpty() ? "id" : sorts.getFirst().field());
    }

    /** Reports a count or a sum of so many rows. */
    public void counted(long rows) throws SQLException {
        report(rows, null);
    }

    private void report(long returned, @Nullable String order) throws SQLException {
        long steps = db.steps() - start - returned * STEPS_TO_RETURN_A_ROW;
        if (steps >= WastefulQueries.MIN_ROWS * STEPS_PER_ROW && watch.isWorthMeasuring()) {
            long read = (steps - RowSearch.listedValues(where) * STEPS_PER_LISTED_VALUE) / stepsPerRow(order);
            watch.ended(Math.min(read, db.number("SELECT max(_row) FROM " + table.relation())), returned);
        }
    }

    // A row that an index has found is copied, with a step for each column.
    private long stepsPerRow(@Nullable String order) {
        var fields = Stream.concat(where.fields(), Stream.ofNullable(order)).toList();
        var isIndexed = TableIndex.of(table.noun(), _ -> true).stream()
                .anyMatch(index -> fields.contains(index.fields().getFirst()));
        return STEPS_PER_ROW
                + where.fields().count() * STEPS_PER_COMPARISON
                + (sorts.isEmpty() ? 0 : STEPS_TO_SORT_A_ROW)
                + (isIndexed ? STEPS_THROUGH_AN_INDEX + table.noun().fields().size() : 0);
    }
}
