package kontor.store.embedded;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.backend.Histories;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.log.TableChange;
import kontor.store.embedded.query.EntityQueries;
import kontor.store.embedded.query.QueryMeter;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.query.SqliteIndexedTable;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.search.EmbeddingIndex;
import kontor.store.embedded.table.ClaimTable;
import kontor.store.embedded.table.EntityTable;
import kontor.store.embedded.table.TableLag;
import kontor.store.embedded.table.VectorTable;
import kontor.store.sql.SubtotalQuery;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port of entities over the embedded store's tables. */
final class SqliteEntities implements EntityRows {
    private static final Logger LOG = LoggerFactory.getLogger(SqliteEntities.class);

    private final NounCatalog nouns;
    private final LogWriter writer;
    private final TableLag lag;
    private final ReaderPool readers;
    /** Runs the reads that may be slow. */
    private final ReaderPool listReaders;

    private final EmbeddingIndex embeddings;

    SqliteEntities(
            NounCatalog nouns,
            LogWriter writer,
            TableLag lag,
            ReaderPool readers,
            ReaderPool listReaders,
            EmbeddingIndex embeddings) {
        this.nouns = nouns;
        this.writer = writer;
        this.lag = lag;
        this.readers = readers;
        this.listReaders = listReaders;
        this.embeddings = embeddings;
    }

    // The caller continues on another thread than the writer's, which must not wait for a terminal or a log.
    private CompletionStage<Void> writeUnlogged(TableChange change) {
        return writer.submitUnlogged(change).thenRunAsync(() -> {}, Thread::startVirtualThread);
    }

    // --- tables

    @Override
    public NounCatalog nouns() {
        return nouns;
    }

    @Override
    public CompletionStage<List<String>> storedNouns() {
        return listReaders.read(NounCatalog::storedNames);
    }

    @Override
    public CompletionStage<Void> migrate(Collection<NounModel> models) {
        var prepared = new AtomicReference<>(nouns);
        return writeUnlogged(tables -> prepared.set(NounCatalog.prepare(tables.db, models)))
                .thenRun(() -> nouns.use(Objects.requireNonNull(prepared.get())));
    }

    @Override
    public Set<String> unfilled(Gap gap) {
        return nouns.unfilled(gap);
    }

    @Override
    public CompletionStage<Void> filled(NounModel noun, Gap gap) {
        var table = nouns.get(noun);
        return writeUnlogged(tables -> nouns.filled(tables.db, table, gap));
    }

    // One damaged history must not keep a business from starting, nor `kontor verify` from naming it.
    @Override
    public boolean opensDespiteDamage() {
        return true;
    }

    // --- rows

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        var table = nouns.get(noun);
        var last = lag.entity(table, id);
        return last == null
                ? readers.readWithoutWaiting(db -> EntityQueries.entity(db, table, id))
                : CompletableFuture.completedStage(
                        Optional.of(last.afterIn(table.noun())).filter(entity -> entity.version() > 0));
    }

    @Override
    public CompletionStage<List<Map.Entry<String, Boolean>>> deletions(String noun, @Nullable String after, int limit) {
        var sql = "SELECT id, _deleted FROM " + nouns.get(noun).relation() + " WHERE id > ? ORDER BY id LIMIT ?";
        return readers.read(db ->
                db.list(sql, row -> Map.entry(row.getString(1), row.getBoolean(2)), after == null ? "" : after, limit));
    }

    @Override
    public CompletionStage<List<String>> allIds(String noun, @Nullable String after, int limit) {
        var sql = "SELECT id FROM " + nouns.get(noun).relation() + " WHERE id > ? ORDER BY id LIMIT ?";
        return readers.read(db -> db.list(sql, row -> row.getString(1), after == null ? "" : after, limit));
    }

    @Override
    public CompletionStage<List<String>> idsAsStored(String noun, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return listReaders.read(db -> db.list(
                "SELECT id FROM " + table.relation() + " WHERE _row > ? ORDER BY _row LIMIT ?",
                row -> row.getString(1),
                after == null
                        ? 0
                        : EntityTable.readHead(db, table, after).orElseThrow().row(),
                limit));
    }

    @Override
    public CompletionStage<Long> count(String noun, Filter where) {
        var table = nouns.get(noun);
        return listReaders.readInTransaction(db -> {
            var meter = new QueryMeter(db, nouns.wasteful(), table, where, List.of());
            long count = EntityQueries.count(db, table, where);
            meter.counted(count);
            return count;
        });
    }

    @Override
    public CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        var table = nouns.get(noun);
        return listReaders.scan(true, db -> {
            var meter = new QueryMeter(db, nouns.wasteful(), table, where, List.of());
            var query = new SubtotalQuery(SqliteIndexedTable.narrowed(db, table, where), where, what);
            var sql = query.sql();
            var rows = new AtomicLong();
            db.forEachRow(sql.text(), row -> rows.addAndGet(query.read(row, parts)), sql.values());
            meter.counted(rows.get());
        });
    }

    @Override
    public CompletionStage<Void> replace(NounModel noun, List<Rebuilt> rows) {
        var table = nouns.get(noun);
        return writeUnlogged(tables -> {
            for (var row : rows) {
                new SqliteHistories(tables.db, nouns).replace(table, row);
            }
        });
    }

    // Each batch is a commit.
    @Override
    public int batchSize() {
        return Parallel.PAGE;
    }

    // --- events

    @Override
    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        var table = nouns.get(noun);
        return readers.readInTransaction(db -> EntityQueries.history(db, table, id, after, limit));
    }

    @Override
    public CompletionStage<Optional<EntityEvent>> eventOfStep(String noun, String id, StepKey key, Instant since) {
        var table = nouns.get(noun);
        return readers.readInTransaction(db -> EntityQueries.eventOfStep(db, table, id, key, since));
    }

    @Override
    public <T> CompletionStage<T> snapshot(Function<Histories, CompletionStage<T>> reads) {
        return listReaders.readInTransaction(db -> new SqliteHistories(db, nouns).run(reads));
    }

    // --- claims

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        var table = nouns.get(claim.noun());
        var owner = new AtomicReference<@Nullable String>();
        return write(claim, tables -> owner.set(ClaimTable.claim(tables.db, table, claim)))
                .thenApply(_ -> Optional.ofNullable(owner.get()));
    }

    @Override
    public CompletionStage<List<Optional<String>>> claimAll(List<Claim> claims) {
        var owners = new ArrayList<Optional<String>>();
        return writeUnlogged(tables -> {
                    for (var claim : claims) {
                        owners.add(Optional.ofNullable(ClaimTable.claim(tables.db, nouns.get(claim.noun()), claim)));
                    }
                })
                .thenApply(_ -> owners);
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        var table = nouns.get(claim.noun());
        return readers.read(db -> ClaimTable.owner(db, table, claim.field(), claim.value()));
    }

    @Override
    public CompletionStage<Void> handOver(Claim claim, String heir) {
        var table = nouns.get(claim.noun());
        return write(claim, tables -> ClaimTable.handOver(tables.db, table, claim, heir));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        var table = nouns.get(claim.noun());
        return write(claim, tables -> ClaimTable.release(tables.db, table, claim));
    }

    private CompletionStage<Void> write(Claim claim, TableChange change) {
        return writer.submit(
                List.of(change), 200L + claim.value().length() + claim.id().length());
    }

    // --- vectors

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        var encoded = VectorTable.EncodedVector.of(nouns.get(noun), id, version, vector);
        return writer.submit(List.of(tables -> tables.vectors.embed(encoded)), encoded.bytes());
    }

    @Override
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        return embeddings.nearest(listReaders, nouns.get(noun), vector, where, limit);
    }

    @Override
    public CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return readers.read(db -> VectorTable.notEmbedded(db, table, length, after, limit));
    }

    @Override
    public void inform(String text) {
        LOG.info(text);
    }

    @Override
    public void warn(String text) {
        LOG.warn(text);
    }
}
