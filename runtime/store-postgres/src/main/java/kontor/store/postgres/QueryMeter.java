package kontor.store.postgres;

import java.util.List;
import kontor.kernel.where.Filter;
import kontor.sdk.words.Sort;
import kontor.store.advice.WastefulQueries;
import kontor.store.advice.WastefulQueries.Watch;

/**
 * Takes the rows that a query reads from the server's counters, if it may lack an index. They leave out parallel workers, so they can be
 * too low for a large table.
 */
final class QueryMeter {
    private final Watch watch;
    private final NounTable table;
    private long returned;

    QueryMeter(WastefulQueries log, NounTable table, Filter where, List<Sort<?>> sorts) {
        this.watch = log.watch(table.noun(), where, sorts);
        this.table = table;
    }

    /** Notes rows that the query has returned, counted or added. */
    void found(long rows) {
        returned += rows;
    }

    /** Runs the query on a snapshot. */
    <T> T run(Database database, Database.Work<T> query) {
        return watch.isWorthMeasuring()
                ? database.snapshot(query, counter(), read -> watch.ended(read, returned))
                : database.snapshot(query);
    }

    // Rows that are fetched through an index are counted with that index.
    private String counter() {
        return "SELECT pg_stat_get_xact_tuples_returned(indrelid) + pg_stat_get_xact_tuples_fetched(indrelid)"
                + " + sum(pg_stat_get_xact_tuples_fetched(indexrelid)) FROM pg_index"
                + " WHERE indrelid = '" + table.relation() + "'::regclass GROUP BY indrelid";
    }
}
