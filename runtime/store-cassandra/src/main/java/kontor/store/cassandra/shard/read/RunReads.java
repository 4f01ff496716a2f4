package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.CoalescedQuery;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.Recovery;
import kontor.kernel.backend.Sink;
import kontor.kernel.message.Wire;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.store.cassandra.cql.Batches;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Slice;
import kontor.store.cassandra.shard.MessagePlans.Location;
import kontor.store.cassandra.shard.Position;
import kontor.store.cassandra.shard.RunCounts;
import kontor.store.cassandra.shard.ShardSlices;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.SlotKind;
import kontor.store.cassandra.shard.StoredRun;
import kontor.store.cassandra.shard.WaitPlans;
import org.jspecify.annotations.Nullable;

/** Reads runs and schedules, on any node. */
public final class RunReads {
    private static final int MIN_PAGE = 50;
    private static final String WHOLE =
            "SELECT step, id, position, n, type, body, result FROM " + ShardTables.RUN + " WHERE id = ?";
    private static final String OLDER =
            "SELECT position, n, run FROM " + ShardTables.RUNS + " WHERE bucket = ? AND slot = ?";
    private static final String FILTERED = " LIMIT ? ALLOW FILTERING";
    private static final Comparator<Mark> OLDEST_FIRST =
            Comparator.comparingLong(Mark::position).thenComparingInt(Mark::n);
    private static final Comparator<Candidate> NEWEST_FIRST =
            Comparator.comparing(Candidate::mark, OLDEST_FIRST.reversed());

    private final Cql cql;
    private final int shards;
    private final BucketedLists lists;
    private final MessageReads messages;
    private final CoalescedQuery<List<Row>> runCounts = new CoalescedQuery<>(() -> ofKind(SlotKind.OPEN));

    /** A run that a list names. Its state may have changed since. */
    private record Candidate(Mark mark, String run) {}

    public RunReads(Cql cql, int shards) {
        this.cql = cql;
        this.shards = Position.checkShards(shards);
        this.lists = new BucketedLists(cql);
        this.messages = new MessageReads(cql);
    }

    // --- single runs

    /** Reads a run with its steps up to an index. The run's own row precedes them. */
    public CompletionStage<Optional<ActiveRun>> parked(String id, int lastStep) {
        return cql.all(WHOLE + " AND step <= ?", id, lastStep).thenCompose(rows -> {
            var itself = rows.stream()
                    .filter(row -> row.getInt("step") == ShardTables.RUN_ROW)
                    .findFirst();
            if (itself.isEmpty()) {
                return CompletableFuture.completedStage(Optional.empty());
            }
            var stored = StoredRun.of(itself.get());
            var steps = rows.stream()
                    .filter(row -> row.getInt("step") != ShardTables.RUN_ROW)
                    .map(row -> Wire.read(ShardTables.bytes(row, "body"), StepRecord.class))
                    .toList();
            return messages.at(new Location(stored.position(), stored.type()))
                    .thenApply(found -> found.map(message -> new ActiveRun(stored.run(), message, steps)));
        });
    }

    /** Lists those of these runs that a recovery needs. */
    CompletionStage<List<ListedRun>> oldestFirst(Collection<String> ids, Instant horizon) {
        return Parallel.all(
                        ids,
                        id -> cql.first(StoredRun.BY_ID, id)
                                .thenApply(row -> row.map(StoredRun::of)
                                        .filter(one -> Recovery.needs(one.run(), horizon))
                                        .map(one ->
                                                Map.entry(new Mark(one.position(), one.n()), ListedRun.of(one.run())))))
                .thenApply(found -> found.stream()
                        .flatMap(Optional::stream)
                        .sorted(Map.Entry.comparingByKey(OLDEST_FIRST))
                        .map(Map.Entry::getValue)
                        .toList());
    }

    private CompletionStage<Optional<RunRecord>> stored(String id) {
        return cql.first(StoredRun.BY_ID, id)
                .thenApply(row -> row.map(found -> StoredRun.of(found).run()));
    }

    public CompletionStage<Optional<EachState>> openEach(String id) {
        return stored(id)
                .thenCompose(run -> run.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : ShardSlices.own(cql, run.get().shard(), SlotKind.EACH)
                                .thenApply(rows -> rows.stream()
                                        .filter(each -> WaitPlans.run(ShardTables.string(each, "name"))
                                                .equals(id))
                                        .map(each -> Wire.read(ShardTables.bytes(each, "body"), EachState.class))
                                        .findFirst()));
    }

    // --- lists

    public CompletionStage<Void> scan(
            @Nullable RunState state, @Nullable String rule, Mark before, Sink<Mark, RunRecord> sink) {
        if (state == RunState.RUNNING) {
            return running(before)
                    .thenCompose(all -> pass(all, state, rule, sink))
                    .thenAccept(_ -> {});
        }
        int size = Math.max(MIN_PAGE, sink.room());
        return older(state, rule, before, size)
                .thenCompose(read -> pass(read, state, rule, sink)
                        .thenCompose(more -> more && read.size() == size
                                ? scan(state, rule, read.getLast().mark(), sink)
                                : CompletableFuture.completedStage(null)));
    }

    // Each running run is in its shard's memory, and has a row in k_shard.
    private CompletionStage<List<Candidate>> running(Mark before) {
        return ofKind(SlotKind.RUN)
                .thenApply(rows -> rows.stream()
                        .filter(row -> row.getLong("m") % 2 == 0)
                        .map(row -> new Candidate(
                                new Mark(row.getLong("n"), (int) (row.getLong("m") / 2)),
                                ShardTables.string(row, "name")))
                        .filter(one -> OLDEST_FIRST.compare(one.mark(), before) < 0)
                        .sorted(NEWEST_FIRST)
                        .toList());
    }

    private CompletionStage<List<Candidate>> older(
            @Nullable RunState state, @Nullable String rule, Mark before, int limit) {
        var indexedState = state != null && StoredRun.isIndexed(state) ? state.word() : null;
        var search = new BucketedLists.Search<>(
                indexedState != null
                        ? ShardTables.state(indexedState)
                        : rule != null ? ShardTables.rule(rule) : ShardTables.MESSAGES,
                true,
                0,
                Position.bucket(before.position()),
                (partition, max) -> listed(partition, before, indexedState, rule, max),
                row -> new Candidate(
                        new Mark(row.getLong("position"), row.getInt("n")), ShardTables.string(row, "run")),
                NEWEST_FIRST);
        return lists.read(search, limit);
    }

    private CompletionStage<List<Row>> listed(
            ShardTables.Partition partition, Mark before, @Nullable String state, @Nullable String rule, int max) {
        var values = new ArrayList<Object>(List.of(partition.bucket(), partition.slot()));
        if (state != null) {
            values.add(state);
        }
        if (rule != null) {
            values.add(rule);
        }
        var select = OLDER + (state == null ? "" : " AND state = ?") + (rule == null ? "" : " AND rule = ?");
        var earlier = Slice.of(
                cql, select, List.copyOf(values), ShardSlices.positions(partition.bucket(), 0, before.position() - 1));
        if (partition.bucket() != Position.bucket(before.position())
                || partition.slot() != ShardTables.feedPartition(Position.shard(before.position()))) {
            return earlier.first(max, true, FILTERED);
        }
        // The previous page may have ended among the runs of one message.
        values.addAll(List.of(before.position(), before.n(), max));
        return cql.all(select + " AND position = ? AND n < ?" + FILTERED, values.toArray())
                .thenCompose(same -> earlier.first(max - same.size(), true, FILTERED)
                        .thenApply(rest ->
                                Stream.concat(same.stream(), rest.stream()).toList()));
    }

    // Returns whether the sink takes more. A list can be stale, so the run's own row decides what its state is.
    private CompletionStage<Boolean> pass(
            List<Candidate> read, @Nullable RunState state, @Nullable String rule, Sink<Mark, RunRecord> sink) {
        Predicate<RunRecord> wanted = run -> (state == null || run.state() == state)
                && (rule == null || run.rule().equals(rule));
        return Batches.fetch(
                read,
                () -> Math.max(MIN_PAGE, sink.room()),
                some -> Parallel.all(some, one -> stored(one.run()).thenApply(found -> found.filter(wanted))),
                (Candidate one, RunRecord run) -> sink.add(one.mark(), run));
    }

    // --- across all shards

    private CompletionStage<List<Row>> ofKind(SlotKind kind) {
        return Parallel.all(IntStream.range(0, shards).boxed().toList(), shard -> ShardSlices.own(cql, shard, kind))
                .thenApply(rows -> rows.stream()
                        .flatMap(List::stream)
                        .filter(row -> !ShardTables.string(row, "name").isEmpty())
                        .toList());
    }

    public CompletionStage<Map<String, Long>> openRuns() {
        return runCounts.get().thenApply(rows -> {
            var open = new HashMap<String, Long>();
            rows.stream()
                    .filter(row -> row.getLong("n") > 0)
                    .forEach(row -> open.merge(ShardTables.string(row, "name"), row.getLong("n"), Long::sum));
            return open;
        });
    }

    /** Returns the number of runs in a state, from the counts that the shards' owners store. */
    public CompletionStage<Long> count(RunState state, @Nullable String rule) {
        return runCounts
                .get()
                .thenApply(rows -> rows.stream()
                        .filter(row -> rule == null || rule.equals(row.getString("name")))
                        .mapToLong(row ->
                                RunCounts.of(ShardTables.bytes(row, "body")).in(state))
                        .sum());
    }

    public CompletionStage<Map<String, StoredSchedule>> schedules() {
        return ofKind(SlotKind.SCHEDULE).thenApply(rows -> {
            var all = new HashMap<String, StoredSchedule>();
            rows.forEach(row -> all.put(
                    ShardTables.string(row, "name"), Wire.read(ShardTables.bytes(row, "body"), StoredSchedule.class)));
            return all;
        });
    }

    public CompletionStage<Map<String, RunState>> states(Set<String> runs) {
        return Parallel.all(runs, this::stored)
                .thenApply(found -> found.stream()
                        .flatMap(Optional::stream)
                        .collect(Collectors.toMap(RunRecord::id, RunRecord::state)));
    }
}
