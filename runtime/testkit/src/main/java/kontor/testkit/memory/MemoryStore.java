package kontor.testkit.memory;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.PageItems;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/**
 * A store that keeps everything in memory, for rehearsals and simulations. It survives the crash of a virtual node as a file
 * survives the crash of a real one: everything that is read has been through its JSON.
 */
public final class MemoryStore extends BackendStore {
    private final MemoryEntities entities;
    private final MemoryTables tables;
    private final Backend backend;
    private final MemoryLogReads log;

    /** Null where the store was made without a model. */
    private @Nullable MemoryErasure erasure;

    private record Ports(ShardWrites writes, ShardRows shardRows, EntityRows entities) implements Backend {}

    /** An empty store for all nouns of a model. */
    public MemoryStore(Model model, int shards) {
        this(model.nouns(), shards);
        this.erasure = new MemoryErasure(model, tables);
    }

    /** An empty store for some nouns. */
    public MemoryStore(Collection<NounModel> nouns, int shards) {

        this.tables = new MemoryTables(shards);
        this.entities = new MemoryEntities(tables, nouns);
        this.backend = new Ports(new MemoryWrites(tables), new MemoryShardRows(tables), entities);
        this.log = new MemoryLogReads(tables);
    }

    // --- recovery

    @Override
    public CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        return tables.now(() -> log.arrived(type, equals, since, limit));
    }

    // --- entities

    @Override
    public CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        return tables.now(() -> {
            var order = new RowOrder(entities.nouns().get(noun), sort);
            var from = cursor == null ? null : order.parse(cursor).orElseThrow(() -> StoreErrors.cursor(cursor));
            var found = entities.matching(noun, where).stream()
                    .map(row -> Map.entry(order.place(row.id(), row.entity()), row))
                    .filter(entry -> from == null || order.comparator().compare(entry.getKey(), from) > 0)
                    .sorted(Map.Entry.comparingByKey(order.comparator()))
                    .toList();
            var page = PageItems.ofRows(limit);
            boolean all = found.stream().allMatch(entry -> page.add(entry.getValue()));
            int size = page.items().size();
            return new Page<>(
                    page.items(),
                    all || size == 0 ? null : found.get(size - 1).getKey().json());
        });
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        return tables.now(() -> entities.matching(noun, where).stream()
                .map(EntityRow::id)
                .filter(id -> after == null || RowOrder.compareIds(id, after) > 0)
                .limit(limit)
                .toList());
    }

    // --- personal data

    @Override
    public CompletionStage<Outcome> forget(String noun, String id) {
        var known = erasure;
        return known == null
                ? super.forget(noun, id)
                : tables.now(() -> known.forget(entities.nouns().get(noun), id));
    }

    @Override
    public CompletionStage<Boolean> isForgotten(String person) {
        return tables.now(() -> erasure != null && erasure.isForgotten(person));
    }

    @Override
    public long erasures() {
        synchronized (tables) {
            return erasure == null ? 0 : erasure.erasures();
        }
    }

    // --- messages, runs, schedules

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String source, String id) {
        return tables.now(() -> log.message(source, id));
    }

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String id) {
        return tables.now(() -> log.message(id));
    }

    @Override
    public CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return tables.now(() -> log.messages(type, since, limit, cursor));
    }

    @Override
    public CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit) {
        return tables.now(() -> log.after(position, limit));
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return tables.now(tables.messages::last);
    }

    @Override
    public CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return tables.now(() -> log.runs(state, rule, limit, cursor));
    }

    @Override
    public CompletionStage<Optional<RunWithSteps>> run(String id) {
        return tables.now(() -> log.run(id));
    }

    @Override
    public CompletionStage<List<ScheduleRow>> schedules() {
        return tables.now(log::schedules);
    }

    // --- maintenance

    @Override
    public CompletionStage<Void> backup(String file) {
        return CompletableFuture.failedFuture(new KontorException(
                Code.STORE_CLOSED, "what is kept in memory has no backup; " + file + " was not written"));
    }

    @Override
    public @Nullable String trouble() {
        return null;
    }

    @Override
    public Map<String, Double> figures() {
        return Map.of();
    }

    @Override
    protected Backend backend() {
        return backend;
    }
}
