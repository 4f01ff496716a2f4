package kontor.testkit.memory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Vectors;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.kernel.where.Tally;
import kontor.kernel.where.WaitAddress;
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
    private final Snapshots snapshots;
    private final MemoryLogReads log;

    /** Null where the store was made without a model. */
    private @Nullable MemoryErasure erasure;

    /** An empty store for all nouns of a model. */
    public MemoryStore(Model model, int shards) {
        this(model.nouns(), shards);
        this.erasure = new MemoryErasure(model, tables);
    }

    /** An empty store for some nouns. */
    public MemoryStore(Collection<NounModel> nouns, int shards) {
        nouns.forEach(noun -> this.nouns.put(noun.name(), noun));
        this.tables = new MemoryTables(shards);
        this.snapshots = new Snapshots(tables);
        this.log = new MemoryLogReads(tables);
    }

    private synchronized <T> CompletionStage<T> now(Supplier<T> action) {
        try {
            return CompletableFuture.completedFuture(action.get());
        } catch (KontorException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private NounModel noun(String name) {
        var noun = nouns.get(name);
        if (noun == null) {
            throw new KontorException(Code.STORE_DAMAGED, name + " is not a noun of a loaded vocabulary");
        }
        return noun;
    }

    // CompletionStage<Void> has only null to complete with.
    @SuppressWarnings("NullAway")
    private synchronized CompletionStage<Void> done(Runnable action) {
        try {
            action.run();
            return CompletableFuture.completedFuture(null);
        } catch (KontorException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return now(() -> tables.shard(shard).own());
    }

    @Override
    public synchronized boolean owns(int shard, long epoch) {
        return tables.shard(shard).owned() == epoch;
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        return done(() -> {
            switch (write) {
                case ShardRecord record -> tables.write(record.shard(), record.epoch(), record);
                case Stored stored -> tables.write(stored.shard(), stored.epoch(), stored);
                default -> throw new IllegalArgumentException("not a write: " + write);
            }
        });
    }

    // --- recovery

    @Override
    public CompletionStage<ShardSnapshot> shard(int shard, Instant horizon) {
        return now(() -> snapshots.shard(shard, horizon));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parked(String run) {
        return now(() -> Optional.ofNullable(tables.runs.get(run)).map(RunRows.Row::active));
    }

    @Override
    public CompletionStage<List<Due>> due(int shard, Instant after, Instant until) {
        return now(() -> snapshots.due(shard, after, until));
    }

    @Override
    public CompletionStage<List<Waiting>> waiting(String type) {
        return now(() -> tables.waits.values().stream()
                .filter(wait -> wait.type().equals(type))
                .toList());
    }

    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return waiting(type)
                .thenApply(waits -> waits.stream()
                        .map(Waiting::address)
                        .filter(Objects::nonNull)
                        .map(WaitAddress::form)
                        .distinct()
                        .toList());
    }

    @Override
    public CompletionStage<List<Waiting>> waitingAt(String type, Set<WaitAddress> addresses) {
        return waiting(type)
                .thenApply(waits -> waits.stream()
                        .filter(wait -> wait.address() != null && addresses.contains(wait.address()))
                        .toList());
    }

    @Override
    public CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        return now(() -> log.arrived(type, equals, since, limit));
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return now(() -> {
            var open = new HashMap<String, Long>();
            tables.runs.all().stream()
                    .filter(row -> !row.run.state().ended())
                    .forEach(row -> open.merge(row.run.rule(), 1L, Long::sum));
            return open;
        });
    }

    // --- entities

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return now(() -> Optional.ofNullable(tables.entities.get(noun, id)).map(row -> row.state));
    }

    @Override
    public CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since) {
        return now(() -> {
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
        return now(() -> {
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
        return now(() -> {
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
        return now(() -> matching(noun, where).stream()
                .map(EntityRow::id)
                .filter(id -> after == null || RowOrder.compareIds(id, after) > 0)
                .limit(limit)
                .toList());
    }

    @Override
    public CompletionStage<Long> count(String noun, Filter where) {
        return now(() -> (long) matching(noun, where).size());
    }

    @Override
    public CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit) {
        return now(() -> {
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
        return known == null ? super.forget(noun, id) : now(() -> known.forget(noun(noun), id));
    }

    @Override
    public CompletionStage<Boolean> isForgotten(String person) {
        return now(() -> erasure != null && erasure.isForgotten(person));
    }

    @Override
    public synchronized long erasures() {
        return erasure == null ? 0 : erasure.erasures();
    }

    // --- unique values

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return now(() -> tables.unique.claim(claim));
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return now(() -> tables.unique.claimant(claim));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return done(() -> tables.unique.release(claim));
    }

    // --- embeddings

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return done(() -> {
            Vectors.check(vector);
            var row = tables.entities.get(noun, id);
            if (row != null && row.state.exists()) {
                tables.embeddings.embed(noun, id, version, vector);
            }
        });
    }

    @Override
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        return now(() -> {
            Vectors.check(vector);
            return tables.embeddings.nearest(noun, vector, matching(noun, where), limit);
        });
    }

    // --- messages, runs, schedules

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String source, String id) {
        return now(() -> log.message(source, id));
    }

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String id) {
        return now(() -> log.message(id));
    }

    @Override
    public CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return now(() -> log.messages(type, since, limit, cursor));
    }

    @Override
    public CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit) {
        return now(() -> log.after(position, limit));
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return now(tables.messages::last);
    }

    @Override
    public CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return now(() -> log.runs(state, rule, limit, cursor));
    }

    @Override
    public CompletionStage<Optional<RunWithSteps>> run(String id) {
        return now(() -> log.run(id));
    }

    @Override
    public CompletionStage<List<ScheduleRow>> schedules() {
        return now(() -> tables.schedules.all(tables.runs));
    }

    // --- maintenance

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return now(() -> log.prune(before));
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return now(() -> {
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
        return new Backend() {};
    }
}
