package kontor.store.embedded.search;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Filter;
import kontor.store.embedded.Settings;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.EmbeddedMetrics;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.VectorTable;
import kontor.store.embedded.table.VectorTable.VectorChange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embeddings of all nouns that have been searched. A noun's vectors are loaded at its first search and stay in memory, about 1.5 KB
 * each at 384 dimensions. From then on, writes keep them up to date.
 */
public final class EmbeddingIndex {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddingIndex.class);
    private static final int PAGE = 2_000;

    private final ReaderPool readers;
    private final Duration readLimit;
    private final EmbeddedMetrics metrics;
    private final Map<Integer, Loading> nouns = new ConcurrentHashMap<>();

    private record Loading(NounVectors vectors, CompletableFuture<NounVectors> done) {}

    public EmbeddingIndex(ReaderPool readers, Settings settings, EmbeddedMetrics metrics) {
        this.readers = readers;
        this.readLimit = settings.readLimit();
        this.metrics = metrics;
    }

    /** Applies changes that the writer has committed. */
    public void changed(List<VectorChange> changes) {
        for (var change : changes) {
            var noun = nouns.get(change.noun());
            if (noun != null) {
                noun.vectors.changed(change);
            }
        }
    }

    // Loads the noun's vectors unless they are loaded or being loaded.
    private CompletableFuture<NounVectors> vectorsOf(SqliteNounTable table) {
        var fresh = new Loading(new NounVectors(table.noun().name()), new CompletableFuture<>());
        var known = nouns.putIfAbsent(table.number(), fresh);
        if (known != null) {
            return known.done;
        }
        // Changes are queued from here on, so none is missed between two pages.
        readers.read(db -> load(db, table, fresh.vectors)).whenComplete((vectors, failure) -> {
            if (failure == null) {
                fresh.done.complete(vectors);
            } else {
                nouns.remove(table.number());
                fresh.done.completeExceptionally(failure);
            }
        });
        return fresh.done;
    }

    private NounVectors load(SqlConnection db, SqliteNounTable table, NounVectors into) throws SQLException {
        long begun = System.nanoTime();
        long count = 0;
        long row = 0;
        while (true) {
            db.setDeadline(System.nanoTime() + readLimit.toNanos());
            var page = db.list(
                    "SELECT entity, version, vector FROM k_vector WHERE noun = ? AND entity > ? ORDER BY entity LIMIT ?",
                    found -> new VectorChange(
                            table.number(), found.getLong(1), found.getLong(2), VectorTable.vector(found.getBytes(3))),
                    table.number(),
                    row,
                    PAGE);
            if (page.isEmpty()) {
                into.loaded();
                LOG.debug("{} vectors of {} read in {} ms", count, table.noun().name(), millis(begun));
                return into;
            }
            into.load(page);
            count += page.size();
            row = page.getLast().row();
        }
    }

    private static long millis(long begun) {
        return (System.nanoTime() - begun) / 1_000_000;
    }

    /** Returns the nearest rows that match a filter. The rows are read on {@code pool}. */
    public CompletionStage<List<Scored>> nearest(
            ReaderPool pool, SqliteNounTable table, float[] vector, Filter where, int limit) {
        return vectorsOf(table)
                .thenCompose(vectors -> pool.readInTransaction(db -> {
                    var search = new NearestSearch(db, table, where, limit);
                    var found = vectors.scores(vector, search.fewMatching());
                    reportSkipped(table, found.size());
                    return search.find(found.scores());
                }));
    }

    private void reportSkipped(SqliteNounTable table, NounVectors.Size size) {
        if (metrics.searched(table.noun().name(), size.all(), size.others())) {
            LOG.warn(
                    "{} of {} vectors of {} have another length than the query, and are skipped: another"
                            + " model made them. ./kontor rebuild {} embeds these entities again",
                    size.others(),
                    size.all(),
                    table.noun().name(),
                    table.noun().name());
        }
    }
}
