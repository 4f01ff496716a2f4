package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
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
import kontor.store.cassandra.shard.read.ListCursors.Before;
import org.jspecify.annotations.Nullable;

/** Reads runs and schedules, on any node. */
public final class RunReads {
    private static final int MIN_PAGE = 50;
    private static final String WHOLE =
            "SELECT step, id, position, n, type, body, result FROM " + ShardTables.RUN + " WHERE id = ?";
    private static final String OLDER =
            "SELECT position, n, run FROM " + ShardTables.RUNS + " WHERE bucket = ? AND slot = ?";
    private static final String FILTERED = " LIMIT ? ALLOW FILTERING";
    private static final Comparator<Candidate> NEWEST_FIRST = Comparator.comparingLong(Candidate::position)
            .thenComparingInt(Candidate::n)
            .reversed();

    private final Cql cql;
    private final int shards;
    private final BucketedLists lists;
    private final MessageReads messages;
    private final CoalescedQuery<List<Row>> runCounts = new CoalescedQuery<>(() -> ofKind(SlotKind.OPEN));

    /** A run that a list names. Its state may have changed since. */
    private record Candidate(long position, int n, String run) {
        boolean isBefore(Before before) {
            return position < before.position() || position == before.position() && n < before.n();
        }
    }

    /** A run and its place in the list. */
    private record ListItem(Candidate at, RunRecord run) {}

    /** A stored run with its steps and its message. */
    record RunDetails(
            StoredRun stored,
            List<StepRecord> steps,
            @Nullable Message message) {
        ActiveRun active() {
            return new ActiveRun(stored.run(), Objects.requireNonNull(message, "a run's message stays"), steps);
        }
    }

    public RunReads(Cql cql, int shards) {
        this.cql = cql;
        this.shards = Position.checkShards(shards);
        this.lists = new BucketedLists(cql);
        this.messages = new MessageReads(cql);
    }

    // --- single runs

    public CompletionStage<Optional<RunWithSteps>> run(String id) {
        return details(id)
                .thenApply(found -> found.map(details -> new RunWithSteps(
                        details.stored().run(),
                        details.steps(),
                        details.message() == null ? null : details.message().cause())));
    }

    /** Reads a run with its steps up to an index. The run's own row precedes them. */
    public CompletionStage<Optional<ActiveRun>> parked(String id, int lastStep) {
        return details(cql.all(WHOLE + " AND step <= ?", id, lastStep))
                .thenApply(found ->
                        found.filter(details -> details.message() != null).map(RunDetails::active));
    }

    /** Reads a run with its steps and its message. */
    CompletionStage<Optional<RunDetails>> details(String id) {
        return details(cql.all(WHOLE, id));
    }

    private CompletionStage<Optional<RunDetails>> details(CompletionStage<List<Row>> read) {
        return read.thenCompose(rows -> {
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
                    .thenApply(message -> Optional.of(new RunDetails(stored, steps, message.orElse(null))));
        });
    }

    public CompletionStage<Optional<EachState>> openEach(String id) {
        return cql.first(StoredRun.BY_ID, id)
                .thenCompose(row -> row.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : ShardSlices.own(cql, StoredRun.of(row.get()).run().shard(), SlotKind.EACH)
                                .thenApply(rows -> rows.stream()
                                        .filter(each -> WaitPlans.run(ShardTables.string(each, "name"))
                                                .equals(id))
                                        .map(each -> Wire.read(ShardTables.bytes(each, "body"), EachState.class))
                                        .findFirst()));
    }

    // --- lists

    public CompletionStage<Page<RunRecord>> runs(
            @Nullable RunState state, @Nullable String rule, int limit, @Nullable String cursor) {
        var page = new PageItems<ListItem>(limit, one -> Sizes.of(one.run().result()));
        return ListCursors.of(cursor)
                .thenCompose(before -> state == RunState.RUNNING
                        ? running()
                                .thenCompose(all -> running(
                                        all.stream()
                                                .filter(one -> one.isBefore(before))
                                                .toList(),
                                        rule,
                                        page))
                        : older(state, rule, before, page))
                .thenApply(_ -> {
                    var items = page.items();
                    var next = page.isFull() && !items.isEmpty()
                            ? ListCursors.of(
                                    items.getLast().at().position(),
                                    items.getLast().at().n())
                            : null;
                    return new Page<>(items.stream().map(ListItem::run).toList(), next);
                });
    }

    // Each running run is in its shard's memory, and has a row in k_shard.
    private CompletionStage<List<Candidate>> running() {
        return ofKind(SlotKind.RUN)
                .thenApply(rows -> rows.stream()
                        .filter(row -> row.getLong("m") % 2 == 0)
                        .map(row -> new Candidate(
                                row.getLong("n"), (int) (row.getLong("m") / 2), ShardTables.string(row, "name")))
                        .sorted(NEWEST_FIRST)
                        .toList());
    }

    private CompletionStage<Void> running(List<Candidate> all, @Nullable String rule, PageItems<ListItem> page) {
        var some = all.subList(0, Math.min(all.size(), Math.max(MIN_PAGE, page.room())));
        return addMatching(some, RunState.RUNNING, rule, page)
                .thenCompose(_ -> some.size() == all.size() || page.isFull()
                        ? CompletableFuture.completedStage(null)
                        : running(all.subList(some.size(), all.size()), rule, page));
    }

    private CompletionStage<Void> older(
            @Nullable RunState state, @Nullable String rule, Before before, PageItems<ListItem> page) {
        int pageSize = Math.max(MIN_PAGE, page.room());
        var indexedState = state != null && StoredRun.isIndexed(state) ? state.word() : null;
        var search = new BucketedLists.Search<>(
                indexedState != null
                        ? ShardTables.state(indexedState)
                        : rule != null ? ShardTables.rule(rule) : ShardTables.MESSAGES,
                true,
                0,
                Position.bucket(before.position()),
                (partition, max) -> listed(partition, before, indexedState, rule, max),
                row -> new Candidate(row.getLong("position"), row.getInt("n"), ShardTables.string(row, "run")),
                NEWEST_FIRST);
        return lists.read(search, pageSize)
                .thenCompose(read -> addMatching(read, state, rule, page)
                        .thenCompose(_ -> read.size() < pageSize || page.isFull()
                                ? CompletableFuture.completedStage(null)
                                : older(
                                        state,
                                        rule,
                                        new Before(
                                                read.getLast().position(),
                                                read.getLast().n()),
                                        page)));
    }

    private CompletionStage<List<Row>> listed(
            ShardTables.Partition partition, Before before, @Nullable String state, @Nullable String rule, int max) {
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

    // A list can be stale, so the run's own row decides what its state is.
    private CompletionStage<Void> addMatching(
            List<Candidate> some, @Nullable RunState state, @Nullable String rule, PageItems<ListItem> page) {
        return Parallel.all(some, one -> cql.first(StoredRun.BY_ID, one.run())).thenAccept(rows -> {
            for (int i = 0; i < rows.size() && !page.isFull(); i++) {
                var at = some.get(i);
                rows.get(i)
                        .map(row -> StoredRun.of(row).run())
                        .filter(run -> (state == null || run.state() == state)
                                && (rule == null || run.rule().equals(rule)))
                        .ifPresent(run -> page.add(new ListItem(at, run)));
            }
        });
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
    public CompletionStage<Counted> count(RunState state, @Nullable String rule, int max) {
        return runCounts.get().thenApply(rows -> {
            long all = rows.stream()
                    .filter(row -> rule == null || rule.equals(row.getString("name")))
                    .mapToLong(
                            row -> RunCounts.of(ShardTables.bytes(row, "body")).in(state))
                    .sum();
            return new Counted((int) Math.min(max, all), all > max);
        });
    }

    public CompletionStage<List<ScheduleRow>> schedules() {
        return ofKind(SlotKind.SCHEDULE)
                .thenCompose(rows -> Parallel.all(
                        rows,
                        row -> schedule(
                                ShardTables.string(row, "name"),
                                Wire.read(ShardTables.bytes(row, "body"), StoredSchedule.class))))
                .thenApply(all -> all.stream()
                        .sorted(Comparator.comparing(ScheduleRow::rule))
                        .toList());
    }

    private CompletionStage<ScheduleRow> schedule(String rule, StoredSchedule schedule) {
        return Parallel.all(
                        schedule.ticks(),
                        tick -> state(tick.run())
                                .thenApply(state -> new Tick(tick.tick(), tick.run(), state.orElse(null))))
                .thenApply(ticks ->
                        new ScheduleRow(rule, schedule.paused(), ticks, schedule.skipped(), schedule.changes()));
    }

    /** Returns the state of a run, or empty if there is no such run. */
    CompletionStage<Optional<RunState>> state(@Nullable String run) {
        return run == null
                ? CompletableFuture.completedStage(Optional.empty())
                : cql.first(StoredRun.BY_ID, run)
                        .thenApply(row ->
                                row.map(found -> StoredRun.of(found).run().state()));
    }
}
