package kontor.kernel.backend;

import static kontor.kernel.backend.Parallel.catching;
import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Spellings;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Tally;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/** A store over a {@link Backend}. A subclass only opens and closes its backend. */
public abstract class BackendStore implements Store {
    /** Returns the ports of this store's rows. */
    protected abstract Backend backend();

    // --- shards: writing

    @Override
    public CompletionStage<Long> own(int shard) {
        return backend().writes().own(shard);
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return backend().writes().owns(shard, epoch);
    }

    @Override
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return backend().writes().stillOwns(shard, epoch);
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        return switch (write) {
            case Stored stored -> backend().writes().write(stored.shard(), stored.epoch(), write);
            case ShardRecord record -> backend().writes().write(record.shard(), record.epoch(), write);
            case JointWrite joint
            when backend().writes() instanceof ShardWrites.Joint writes -> writes.write(joint.records());
            default -> throw new IllegalArgumentException("not a write of this store: " + write.getClass());
        };
    }

    @Override
    public boolean joinsWrites() {
        return backend().writes() instanceof ShardWrites.Joint;
    }

    /** Completes when every write submitted so far is durable or refused. */
    public CompletionStage<Void> settled() {
        return backend().writes().settled();
    }

    @Override
    public @Nullable KontorException diskFull() {
        return backend().writes().diskFull();
    }

    // --- shards: recovery and pruning

    @Override
    public CompletionStage<ShardSnapshot> shard(int shard, Instant horizon) {
        return Recovery.read(backend().shardRows(), shard, horizon);
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parked(String run) {
        return parked(run, Integer.MAX_VALUE);
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> parked(String run, int lastStep) {
        return backend().shardRows().run(run, lastStep);
    }

    @Override
    public CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return backend().shardRows().outlines(shard, after, until).thenApply(all -> Recovery.due(all, after, until));
    }

    @Override
    public CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return backend().shardRows().delayed(shard, due, id);
    }

    @Override
    public CompletionStage<List<Due>> due(int shard, Instant after, Instant until) {
        return backend().shardRows().timers(shard, after, until).thenApply(all -> Recovery.due(all, after, until));
    }

    @Override
    public CompletionStage<List<Waiting>> waiting(String type) {
        return backend().shardRows().waits(type);
    }

    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return backend().shardRows().waitForms(type);
    }

    @Override
    public CompletionStage<List<Waiting>> waitingAt(String type, Set<WaitAddress> addresses) {
        return backend().shardRows().waitsAt(type, addresses);
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return backend().shardRows().openRuns();
    }

    /** Returns the shards that have written a record, in order. */
    public CompletionStage<List<Integer>> shards() {
        return backend()
                .shardRows()
                .sequences(0, Integer.MAX_VALUE)
                .thenApply(all -> all.keySet().stream().sorted().toList());
    }

    /** Returns the number of a shard's last record, or 0 if it has none. */
    public CompletionStage<Long> sequence(int shard) {
        return backend().shardRows().sequences(shard, shard).thenApply(found -> found.getOrDefault(shard, 0L));
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return prune(() -> before);
    }

    @Override
    public CompletionStage<Long> prune(PrunePlan plan) {
        return backend()
                .shardRows()
                .oldMessages(plan)
                .thenCompose(messages -> Pruning.run(messages, plan::isWithdrawn));
    }

    // --- entities

    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return catching(() -> backend().entities().entity(noun, id));
    }

    @Override
    public CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since) {
        return catching(() -> EntityAnswers.applied(backend().entities(), noun, id, key, since));
    }

    @Override
    public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
        return catching(() -> backend().entities().history(noun, id, after, limit));
    }

    @Override
    public CompletionStage<Page<String>> deletedIds(String noun, @Nullable String cursor) {
        return catching(() -> backend().entities().deletions(noun, cursor, Parallel.PAGE))
                .thenApply(rows -> new Page<>(
                        rows.stream()
                                .filter(Map.Entry::getValue)
                                .map(Map.Entry::getKey)
                                .toList(),
                        rows.isEmpty() ? null : rows.getLast().getKey()));
    }

    @Override
    public CompletionStage<Long> count(String noun, Filter where) {
        return catching(() -> backend().entities().count(noun, where));
    }

    @Override
    public CompletionStage<List<Figure>> aggregate(String noun, Filter where, Aggregation what, int limit) {
        return catching(() -> {
            var tally = new Tally(backend().entities().nouns().model(noun), what);
            return subtotals(noun, where, tally.breakdown(), tally::include).thenApply(_ -> tally.figures(limit));
        });
    }

    @Override
    public CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        return catching(() -> {
            var model = backend().entities().nouns().model(noun);
            // A backend takes the key of a map as it is written.
            return what.fields().stream().anyMatch(Spellings.of(model.shape())::hasSpelledKey)
                    ? Queries.subtotalsOfPages(this, model, where, what, parts)
                    : backend().entities().subtotals(noun, where, what, parts);
        });
    }

    /** Returns the entities after this one, deleted ones included, ordered by noun and id. The noun "" precedes all. */
    public <T> CompletionStage<List<T>> entities(
            String noun, @Nullable String id, int limit, BiFunction<String, String, T> entity) {
        return catching(() -> EntityAnswers.entities(backend().entities(), noun, id, limit, entity));
    }

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return catching(() -> backend().entities().claim(claim));
    }

    @Override
    public CompletionStage<Optional<String>> claimant(Claim claim) {
        return catching(() -> backend().entities().claimant(claim));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return catching(() -> DuplicateValues.release(backend().entities(), claim));
    }

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return catching(() -> EntityAnswers.embed(backend().entities(), noun, id, version, vector));
    }

    @Override
    public CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        return catching(() -> EntityAnswers.nearest(backend().entities(), noun, vector, where, limit));
    }

    /** See {@link EntityRows#notEmbedded}. */
    public CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit) {
        return catching(() -> backend().entities().notEmbedded(noun, length, after, limit));
    }

    /** See {@link EntityRows#storedNouns}. */
    public CompletionStage<List<String>> storedNouns() {
        return backend().entities().storedNouns();
    }

    /** Migrates the tables to these nouns, and fills what is new once the writes in progress have ended. Blocks. */
    public void adopt(Collection<NounModel> nouns) {
        await(backend().entities().migrate(nouns));
        await(settled());
        await(fill());
    }

    /** Fills the gaps that a migration has left. A store does so when it opens. */
    protected CompletionStage<Void> fill() {
        return Rebuild.fill(backend().entities());
    }

    /** Fills the columns that were added after an instant, in the rows that were written since. Blocks. */
    public void refill(Instant after) {
        await(Rebuild.refill(backend().entities(), after));
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return catching(() -> new Rebuild(backend().entities(), noun).all(progress));
    }

    /** Returns the problems of all entities, and reports progress in entities. */
    public CompletionStage<List<String>> verify(LongConsumer progress) {
        return catching(() -> Verify.all(backend().entities(), null, progress));
    }

    @Override
    public CompletionStage<List<String>> problems(@Nullable String noun) {
        return catching(() -> Verify.all(backend().entities(), noun, _ -> {}));
    }

    // --- lists

    private Lists lists() {
        return new Lists(backend().lists());
    }

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String source, String id) {
        return backend().lists().message(source, id);
    }

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(String id) {
        return backend().lists().message(null, id);
    }

    @Override
    public CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return lists().messages(type, since, limit, cursor);
    }

    @Override
    public CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit) {
        return lists().messagesAfter(position, limit);
    }

    @Override
    public CompletionStage<List<LoggedMessage>> followLog(long position, int limit) {
        return lists().followLog(position, limit);
    }

    @Override
    public CompletionStage<Boolean> isCompleteUpTo(long position) {
        return backend().lists().isCompleteUpTo(position);
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return backend().lists().lastPosition();
    }

    @Override
    public CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        return lists().arrived(type, equals, since, limit);
    }

    @Override
    public CompletionStage<Page<Message>> arrivedSince(
            String type, Instant since, @Nullable String cursor, Sought sought) {
        return lists().arrivedSince(type, since, cursor, sought);
    }

    @Override
    public CompletionStage<Page<Message>> arrivedSince(String type, Instant since, @Nullable String cursor) {
        return lists().arrivedSince(type, since, cursor);
    }

    @Override
    public boolean indexesSubjects() {
        return backend().lists().subjects() != null;
    }

    @Override
    public CompletionStage<Page<LoggedMessage>> messagesAbout(
            String subject, @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        return backend().lists().subjects() instanceof SubjectIndex<?> index
                ? lists().messagesAbout(index, subject, type, since, limit, cursor)
                : Store.super.messagesAbout(subject, type, since, limit, cursor);
    }

    @Override
    public CompletionStage<Page<RunRecord>> runsAbout(
            String subject, @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        // A list that has begun without the index goes on in that order.
        return backend().lists().subjects() instanceof SubjectIndex<?> index && !Cursors.isPosition(cursor)
                ? lists().runsAbout(index, subject, state, rule, limit, cursor)
                : Store.super.runsAbout(subject, state, rule, limit, cursor);
    }

    @Override
    public CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        return lists().runs(state, rule, limit, cursor);
    }

    @Override
    public CompletionStage<Counted> countRuns(RunState state, @Nullable String rule, int most) {
        return lists().countRuns(state, rule, most);
    }

    @Override
    public CompletionStage<Optional<RunWithSteps>> run(String id) {
        return parked(id)
                .thenApply(found -> found.map(one ->
                        new RunWithSteps(one.run(), one.steps(), one.message().cause())));
    }

    @Override
    public CompletionStage<Optional<EachState>> openEach(String run) {
        return backend().lists().openEach(run);
    }

    @Override
    public CompletionStage<List<ScheduleRow>> schedules() {
        return lists().schedules();
    }

    @Override
    public CompletionStage<Page<EntityRow>> rows(
            String noun, Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        return lists().rows(noun, where, sort, limit, cursor);
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        return catching(() -> backend().lists().ids(noun, where, after, limit));
    }

    /** Returns a page of the rows of a stored noun, with a member for every column. */
    public CompletionStage<Page<JsonNode>> storedRows(String noun, @Nullable String cursor) {
        return lists().storedRows(noun, cursor);
    }
}
