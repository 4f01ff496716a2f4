package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.backend.EntityRows.Gap;
import kontor.kernel.backend.EntityRows.Rebuilt;
import kontor.kernel.backend.Histories;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.Rebuild;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.store.sql.Sql;
import kontor.store.sql.SubtotalQuery;
import kontor.store.sql.WhereSql;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port of entities. */
final class PostgresEntities implements EntityRows {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresEntities.class);
    private static final int PER_FETCH = 1_000;

    private record Wanted(String noun, String id) {}

    private final Catalog nouns;
    private final Database database;
    private final Reads reads;
    private final Reads slowReads;
    private final ShardWrites writes;
    private final Claims claims;
    private final Coalescer<Embeddings.Put, Embeddings.Put> vectors;
    private final Coalescer<Wanted, Optional<EntityState>> entities = Gatherer.of(this::load);

    /** The reads that may be slow go to {@code slowReads}. */
    PostgresEntities(Catalog nouns, ShardWrites writes, Reads reads, Reads slowReads) {
        this.writes = writes;
        this.nouns = nouns;
        this.database = reads.database();
        this.reads = reads;
        this.slowReads = slowReads;
        this.claims = new Claims(database, nouns);
        this.vectors = Gatherer.of(all -> database.read(session -> Embeddings.put(session, all)));
    }

    private static CompletionStage<Void> async(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    // --- tables

    @Override
    public Catalog nouns() {
        return nouns;
    }

    @Override
    public CompletionStage<List<String>> storedNouns() {
        return reads.plain(Catalog::storedNames);
    }

    @Override
    public CompletionStage<Void> migrate(Collection<NounModel> models) {
        return async(() -> nouns.migrate(models));
    }

    @Override
    public Set<String> unfilled(Gap gap) {
        return nouns.unfilled(gap);
    }

    @Override
    public CompletionStage<Void> filled(NounModel noun, Gap gap) {
        var table = nouns.get(noun);
        return async(() -> nouns.filled(table, gap));
    }

    @Override
    public CompletionStage<Map<String, Instant>> columnsAdded(Instant after) {
        return reads.plain(session -> nouns.columnsAdded(session, after));
    }

    // One damaged history must not keep a business from starting, nor `kontor verify` from naming it.
    @Override
    public boolean opensDespiteDamage() {
        return true;
    }

    // --- rows

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        nouns.get(noun);
        return entities.ask(new Wanted(noun, id));
    }

    private List<Optional<EntityState>> load(List<Wanted> wanted) {
        var ids = wanted.stream()
                .collect(Collectors.groupingBy(Wanted::noun, Collectors.mapping(Wanted::id, Collectors.toList())));
        var found = new HashMap<Wanted, EntityState>();
        ids.forEach((noun, some) -> reads.now(session -> nouns.get(noun).entities(session, some))
                .forEach((id, entity) -> found.put(new Wanted(noun, id), entity)));
        return wanted.stream().map(one -> Optional.ofNullable(found.get(one))).toList();
    }

    @Override
    public CompletionStage<List<Map.Entry<String, Boolean>>> deletions(String noun, @Nullable String after, int limit) {
        var sql = Sql.of(
                "SELECT id, _deleted FROM " + nouns.get(noun).relation() + " WHERE TRUE",
                Sql.and("id > ", after),
                " ORDER BY id LIMIT ",
                Sql.value(limit));
        return reads.plain(session -> session.indexed(sql, row -> Map.entry(Session.text(row, 1), row.getInt(2) != 0)));
    }

    @Override
    public CompletionStage<List<String>> allIds(String noun, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return reads.plain(session -> updates(session, table, after, limit).stream()
                .map(Map.Entry::getKey)
                .toList());
    }

    private static List<Map.Entry<String, Instant>> updates(
            Session session, NounTable table, @Nullable String after, int limit) throws SQLException {
        return session.indexed(
                Sql.of(
                        "SELECT id, _updated FROM " + table.relation() + " WHERE TRUE",
                        Sql.and("id > ", after),
                        " ORDER BY id LIMIT ",
                        Sql.value(limit)),
                row -> Map.entry(Session.text(row, 1), Times.instant(row.getBigDecimal(2))));
    }

    // The index of these times lacks deleted rows.
    @Override
    public CompletionStage<List<String>> idsWrittenSince(
            String noun, Instant since, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return reads.plain(session -> {
            var ids = new ArrayList<String>();
            var rows = updates(session, table, after, PER_FETCH);
            while (!rows.isEmpty() && ids.size() < limit) {
                rows.stream().filter(row -> !row.getValue().isBefore(since)).forEach(row -> ids.add(row.getKey()));
                rows = updates(session, table, rows.getLast().getKey(), PER_FETCH);
            }
            return ids.subList(0, Math.min(limit, ids.size()));
        });
    }

    @Override
    public CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        var table = nouns.get(noun);
        var meter = new QueryMeter(nouns.wasteful(), table, where, List.of());
        return slowReads.scan(meter, session -> {
            var query = new SubtotalQuery(PostgresIndexedTable.narrowed(session, table, where), where, what);
            session.stream(query.sql(), PER_FETCH, row -> {
                meter.found(query.read(row, parts));
                return true;
            });
        });
    }

    @Override
    public CompletionStage<Long> count(String noun, Filter where) {
        var table = nouns.get(noun);
        var meter = new QueryMeter(nouns.wasteful(), table, where, List.of());
        return slowReads.snapshot(meter, session -> {
            var rows = WhereSql.from(PostgresIndexedTable.narrowed(session, table, where), where);
            long count = session.query(Sql.of("SELECT count(*)", rows), row -> row.getLong(1))
                    .getFirst();
            meter.found(count);
            return count;
        });
    }

    // It takes no row that a writer has, so the two cannot wait for each other. Those rows are then folded again under
    // their locks.
    @Override
    public CompletionStage<Void> replace(NounModel noun, List<Rebuilt> rows) {
        var table = nouns.get(noun);
        return async(() -> {
            var replaced = database.transaction(session -> replaceFree(session, table, rows));
            rows.stream()
                    .filter(row -> !replaced.contains(row.id()))
                    .forEach(row -> database.transaction(session -> foldAgain(session, table, row.id())));
        });
    }

    private static Set<String> replaceFree(Session session, NounTable table, List<Rebuilt> rows) throws SQLException {
        var free = new HashSet<>(session.indexed(
                Sql.of(
                        "SELECT id FROM " + table.relation() + " WHERE id",
                        Session.anyOf(rows.stream().map(Rebuilt::id).toList()),
                        " FOR UPDATE SKIP LOCKED"),
                row -> Session.text(row, 1)));
        var changes = rows.stream()
                .filter(row -> free.contains(row.id()))
                .map(row -> new RowChange(row.id(), row.entity().version()).put(table, row.entity()))
                .toList();
        return new HashSet<>(session.query(
                Sql.of(RowChange.update(table, changes), " RETURNING t.id"), row -> Session.text(row, 1)));
    }

    private Set<String> foldAgain(Session session, NounTable table, String id) throws SQLException {
        session.update("SELECT FROM " + table.relation() + " WHERE id = ? FOR UPDATE", id);
        var again = Futures.await(Rebuild.fold(histories(session), table.noun(), id, damage -> {
            throw damage;
        }));
        return replaceFree(session, table, again.stream().toList());
    }

    // --- events

    @Override
    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        var table = nouns.get(noun);
        return reads.plain(session -> Events.page(session, table, id, after, limit));
    }

    @Override
    public CompletionStage<Optional<EntityEvent>> eventOfStep(String noun, String id, StepKey key, Instant since) {
        var table = nouns.get(noun);
        return reads.plain(session -> Events.ofStep(session, table, id, key));
    }

    @Override
    public <T> CompletionStage<T> snapshot(Function<Histories, CompletionStage<T>> work) {
        return slowReads.snapshot(session -> Futures.await(work.apply(histories(session))));
    }

    private Histories histories(Session session) {
        return new SessionHistories(session, nouns, database.settings());
    }

    // --- claims

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return claims.claim(claim);
    }

    @Override
    public CompletionStage<List<Optional<String>>> claimAll(List<Claim> all) {
        return Parallel.all(all.stream().map(claims::claim).toList());
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return reads.plain(session -> Claims.owner(session, nouns, claim));
    }

    @Override
    public CompletionStage<Void> handOver(Claim claim, String heir) {
        return claims.handOver(claim, heir);
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return claims.release(claim);
    }

    // --- vectors

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        var table = nouns.get(noun);
        // The entity may be among the waiting writes.
        return writes.settled()
                .thenCompose(_ -> vectors.ask(Embeddings.Put.of(table, id, version, vector)))
                .thenRun(() -> {});
    }

    @Override
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        var table = nouns.get(noun);
        return slowReads.snapshot(session -> Embeddings.nearest(session, table, vector, where, limit));
    }

    @Override
    public CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return reads.snapshot(session -> Embeddings.missing(session, table, length, after, limit));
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
