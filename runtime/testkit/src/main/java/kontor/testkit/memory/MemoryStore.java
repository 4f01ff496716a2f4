package kontor.testkit.memory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Vectors;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.kernel.where.Tally;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/**
 * A store that keeps everything in memory, for rehearsals and simulations. It survives the crash of a virtual node as a file
 * survives the crash of a real one: everything that is read has been through its JSON.
 */
public final class MemoryStore extends BackendStore {
    private final Map<String, NounModel> nouns = new HashMap<>();
    private final MemoryTables tables;
    private final Backend backend;
    private final MemoryLogReads log;

    /** Null where the store was made without a model. */
    private @Nullable MemoryErasure erasure;

    private record Ports(ShardWrites writes, ShardRows shardRows) implements Backend {}

    /** An empty store for all nouns of a model. */
    public MemoryStore(Model model, int shards) {
        this(model.nouns(), shards);
        this.erasure = new MemoryErasure(model, tables);
    }

    /** An empty store for some nouns. */
    public MemoryStore(Collection<NounModel> nouns, int shards) {
        nouns.forEach(noun -> this.nouns.put(noun.name(), noun));
        this.tables = new MemoryTables(shards);
        this.backend = new Ports(new MemoryWrites(tables), new MemoryShardRows(tables));
        this.log = new MemoryLogReads(tables);
    }

    private NounModel noun(String name) {
        var noun = nouns.get(name);
        if (noun == null) {
            throw new KontorException(Code.STORE_DAMAGED, name + " is not a noun of a loaded vocabulary");
        }
        return noun;
    }

    // --- recovery

    @Override
    public CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        return tables.now(() -> log.arrived(type, equals, since, limit));
    }

    // --- entities

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return tables.now(
                () -> Optional.ofNullable(tables.entities.get(noun, id)).map(row -> row.state));
    }

    @Override
    public CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since) {
        return tables.now(() -> {
            var row = tables.entities.get(noun, id);
            return row == null
                    ? Optional.empty()
                    : row.history.reversed().stream()
                            .takeWhile(event -> !event.time().isBefore(since))
                            .filter(event -> event.key().run().equals(key.run())
                                    && event.key().step() == key.step())
                            .findFirst();
        });
    }

    @Override
    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        return tables.now(() -> {
            var row = tables.entities.get(noun, id);
            var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
            if (row != null) {
                for (var event : row.history) {
                    if (event.version() > after && !page.add(event)) {
                        break;
                    }
                }
            }
            return page.items();
        });
    }

    @Override
    public CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        return tables.now(() -> {
            var order = new RowOrder(noun(noun), sort);
            var from = cursor == null ? null : order.parse(cursor).orElseThrow(() -> StoreErrors.cursor(cursor));
            var found = matching(noun, where).stream()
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

    private List<EntityRow> matching(String name, Filter where) {
        var noun = noun(name);
        var found = new ArrayList<EntityRow>();
        tables.entities.of(name).forEach((id, row) -> {
            if (row.state.exists() && Matching.test(where, noun, id, row.state)) {
                found.add(new EntityRow(id, row.state));
            }
        });
        return found;
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        return tables.now(() -> matching(noun, where).stream()
                .map(EntityRow::id)
                .filter(id -> after == null || RowOrder.compareIds(id, after) > 0)
                .limit(limit)
                .toList());
    }

    @Override
    public CompletionStage<Long> count(String noun, Filter where) {
        return tables.now(() -> (long) matching(noun, where).size());
    }

    @Override
    public CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit) {
        return tables.now(() -> {
            var tally = new Tally(noun(noun), what);
            for (var row : matching(noun, where)) {
                var group = what.by() == null ? null : tally.group(Matching.value(row.entity(), row.id(), what.by()));
                var value = what.field() == null ? null : Matching.value(row.entity(), row.id(), what.field());
                tally.add(group, value);
            }
            return tally.figures(limit);
        });
    }

    // --- personal data

    @Override
    public CompletionStage<Outcome> forget(String noun, String id) {
        var known = erasure;
        return known == null ? super.forget(noun, id) : tables.now(() -> known.forget(noun(noun), id));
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

    // --- unique values

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return tables.now(() -> tables.unique.claim(claim));
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return tables.now(() -> tables.unique.claimant(claim));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return tables.done(() -> tables.unique.release(claim));
    }

    // --- embeddings

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return tables.done(() -> {
            Vectors.check(vector);
            var row = tables.entities.get(noun, id);
            if (row != null && row.state.exists()) {
                tables.embeddings.embed(noun, id, version, vector);
            }
        });
    }

    @Override
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        return tables.now(() -> {
            Vectors.check(vector);
            return tables.embeddings.nearest(noun, vector, matching(noun, where), limit);
        });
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
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return tables.now(() -> {
            var rows = tables.entities.of(noun);
            long done = 0;
            for (var row : rows.values()) {
                row.state = Entities.fold(noun(noun), EntityState.NONE, row.history);
                progress.accept(++done);
            }
            return done;
        });
    }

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
