package kontor.store.embedded.search;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.store.SearchSize;
import kontor.store.embedded.query.EntityQueries;
import kontor.store.embedded.query.SqliteIndexedTable;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.search.ScoreHeap.Candidate;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.Sql;
import kontor.store.sql.WhereSql;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nearest rows that match a filter. Candidates are checked best first. If few rows match, in a sample or among the candidates,
 * one query finds all matching rows, and only those are candidates.
 */
final class NearestSearch {
    private static final int MIN_CANDIDATES = 64;
    private static final int ROWS_PER_READ = 16;
    private static final int SAMPLE = 64;

    /** After this many candidates beyond the limit, the filter is assumed to match few rows. */
    private static final int SELECTIVE_AFTER = 256;

    private final SqlConnection db;
    private final SqliteNounTable table;
    private final Filter where;
    private final int limit;
    private final SearchSize size;
    private final List<Scored> found = new ArrayList<>();

    NearestSearch(SqlConnection db, SqliteNounTable table, Filter where, int limit) {
        this.db = db;
        this.table = table;
        this.where = where;
        this.limit = limit;
        this.size = new SearchSize(table.noun().name(), limit);
    }

    /** Returns the matching rows, sorted, if a sample has none of them, so that only they need a score. Otherwise returns null. */
    long @Nullable [] fewMatching() throws SQLException {
        if (where.equals(Filter.EVERY)) {
            return null;
        }
        long last = db.number("SELECT coalesce(max(_row), 1) FROM " + table.relation());
        var random = new SplittableRandom(last);
        for (int read = 0; read < SAMPLE; read += ROWS_PER_READ) {
            var sample = random.longs(ROWS_PER_READ, 1, last + 1).boxed().toList();
            if (EntityQueries.rows(db, table, sample).values().stream().anyMatch(this::matches)) {
                return null;
            }
        }
        return matching();
    }

    List<Scored> find(ScoreHeap scores) throws SQLException {
        int checked = 0;
        int piece = Math.max(MIN_CANDIDATES, limit);
        while (found.size() < limit && !scores.isEmpty() && checked <= SELECTIVE_AFTER + limit) {
            check(candidates(scores, piece));
            checked += piece;
            piece *= 2;
        }
        if (found.size() < limit && !scores.isEmpty()) {
            scores.retain(matching());
            while (found.size() < limit && !scores.isEmpty()) {
                check(candidates(scores, Math.max(MIN_CANDIDATES, limit)));
            }
        }
        return List.copyOf(found);
    }

    private static List<Candidate> candidates(ScoreHeap scores, int max) {
        var candidates = new ArrayList<Candidate>();
        while (candidates.size() < max && !scores.isEmpty()) {
            candidates.add(scores.next());
        }
        return candidates;
    }

    private boolean matches(EntityRow row) {
        return Matching.test(where, table.noun(), row.id(), row.entity());
    }

    private void check(List<Candidate> candidates) throws SQLException {
        for (int from = 0; from < candidates.size() && found.size() < limit; from += ROWS_PER_READ) {
            var piece = candidates.subList(from, Math.min(candidates.size(), from + ROWS_PER_READ));
            var rows = EntityQueries.rows(
                    db, table, piece.stream().map(Candidate::row).toList());
            for (var candidate : piece) {
                var row = rows.get(candidate.row());
                if (row != null && found.size() < limit && matches(row)) {
                    size.add(row);
                    found.add(new Scored(row, Math.clamp(candidate.score(), -1, 1)));
                }
            }
        }
    }

    private long[] matching() throws SQLException {
        var sql = Sql.of(
                "SELECT _row", WhereSql.from(SqliteIndexedTable.narrowed(db, table, where), where), " ORDER BY _row");
        var rows = new long[1_024];
        int count = 0;
        for (long row : db.listDynamic(sql.text(), found -> found.getLong(1), sql.values())) {
            rows = count < rows.length ? rows : Arrays.copyOf(rows, count * 2);
            rows[count++] = row;
        }
        return Arrays.copyOf(rows, count);
    }
}
