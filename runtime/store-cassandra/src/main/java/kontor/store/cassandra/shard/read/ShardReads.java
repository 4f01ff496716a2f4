package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.backend.ShardRows.StoredShard;
import kontor.kernel.backend.Slot;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.Pass;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.where.WaitAddress;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.CassandraMetrics;
import kontor.store.cassandra.log.ShardLogs;
import kontor.store.cassandra.shard.DuePlans;
import kontor.store.cassandra.shard.MessagePlans.Location;
import kontor.store.cassandra.shard.PagePlans;
import kontor.store.cassandra.shard.ShardPlans;
import kontor.store.cassandra.shard.ShardSlices;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.SlotKind;
import kontor.store.cassandra.shard.WaitPlans;
import org.jspecify.annotations.Nullable;

/** Reads a shard's state for its recovery, its due timers, and the runs that wait for a message. */
public final class ShardReads implements ShardRows {
    private static final String DUE = "second, nano, kind, id, body";

    private static final Comparator<Waiting> BY_RUN =
            Comparator.comparing(Waiting::run).thenComparingInt(Waiting::step);

    /** The table orders the timers of an instant by their ids. */
    private static final Comparator<Due> AS_SENT = Comparator.comparing(
            Due::message,
            Comparator.nullsLast(Comparator.comparing(Message::time).thenComparingInt(ShardReads::sendingStep)));

    private final Cql cql;
    private final int shards;
    private final RunReads runs;
    private final MessageReads messages;
    private final MessagePruning pruning;
    private final CassandraMetrics metrics;

    /** A row of {@code k_shard}. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record SlotRow(SlotKind kind, String name, long n, long m, byte[] body) {
        static List<SlotRow> of(List<Row> rows) {
            var used = new ArrayList<SlotRow>();
            for (var row : rows) {
                var kind = SlotKind.of(row.getInt("kind"));
                var name = ShardTables.string(row, "name");
                if (kind != null && !name.isEmpty()) {
                    used.add(new SlotRow(
                            kind, name, row.getLong("n"), row.getLong("m"), ShardTables.bytes(row, "body")));
                }
            }
            return used;
        }

        /** Returns null for the kinds that only lead to other tables, or that a recovery does not need. */
        @Nullable
        Slot slot() {
            return switch (kind) {
                case HEAD -> name.equals(ShardPlans.HEAD) ? new Slot.Head(n, m) : null;
                case LANE -> new Slot.Lane(Integer.parseInt(name), n, m);
                case OUTBOX -> new Slot.Posted(new Outgoing((int) n, m, Wire.read(body, Envelope.class)));
                case WAIT -> new Slot.Wait(Wire.read(body, Waiting.class));
                case EACH -> {
                    var run = WaitPlans.run(name);
                    int step = Integer.parseInt(name.substring(run.length() + 1));
                    yield new Slot.Each(new OpenEach(run, step, Wire.read(body, EachState.class)));
                }
                case FLOW -> new Slot.Flow(Wire.read(body, FlowRow.class));
                case SCHEDULE -> new Slot.Schedule(name, Wire.read(body, StoredSchedule.class));
                case OPEN, DUE, PENDING, RUN, PAGE -> null;
            };
        }
    }

    public ShardReads(Cql cql, int shards, RunReads runs, ShardLogs logs, CassandraMetrics metrics) {
        this.cql = cql;
        this.shards = shards;
        this.runs = runs;
        this.messages = new MessageReads(cql);
        this.pruning = new MessagePruning(cql, logs);
        this.metrics = metrics;
    }

    // --- recovery

    @Override
    public CompletionStage<StoredShard> read(int shard, Instant horizon) {
        return metrics.read(() -> ShardSlices.own(cql, shard)
                .thenApply(SlotRow::of)
                .thenCompose(own -> timers(shard, own, Instant.MIN, horizon, Due::outline)
                        .thenCompose(timers -> read(own, timers, horizon))));
    }

    /** Reads the rows to which a shard's own rows and its timers refer, all at once. A timer does not say why its run waits. */
    private CompletionStage<StoredShard> read(List<SlotRow> own, List<Due> timers, Instant horizon) {
        var slots = new ArrayList<>(
                own.stream().map(SlotRow::slot).filter(Objects::nonNull).toList());
        var needed =
                new LinkedHashSet<>(of(SlotKind.RUN, own).map(SlotRow::name).toList());
        for (var timer : timers) {
            if (timer.message() == null) {
                needed.add(timer.run());
            } else {
                slots.add(new Slot.Delayed(new DelayedMessage(timer.message(), timer.at())));
            }
        }
        var listed = runs.oldestFirst(needed, horizon).toCompletableFuture();
        var pending = messages(of(SlotKind.PENDING, own), SlotRow::n, (_, message) -> message);
        var pages = messages(
                of(SlotKind.PAGE, own),
                row -> Long.parseLong(row.name()),
                (row, message) -> PagePlans.counts(row.n(), row.m()).page(message));
        var ticked = ticked(slots).toCompletableFuture();
        return CompletableFuture.allOf(listed, pending, pages, ticked)
                .thenApply(_ -> new StoredShard(
                        slots, List.of(), List.of(), pending.join(), pages.join(), ticked.join(), listed.join()));
    }

    private static Stream<SlotRow> of(SlotKind kind, List<SlotRow> own) {
        return own.stream().filter(row -> row.kind() == kind);
    }

    /** Reads the messages of rows that hold a position and a type, oldest first. */
    private <T> CompletableFuture<List<T>> messages(
            Stream<SlotRow> rows, ToLongFunction<SlotRow> position, BiFunction<SlotRow, Message, T> result) {
        return Parallel.all(
                        rows.sorted(Comparator.comparingLong(position)).toList(),
                        row -> messages.at(new Location(position.applyAsLong(row), ShardTables.text(row.body())))
                                .thenApply(found -> found.map(message -> result.apply(row, message))))
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList())
                .toCompletableFuture();
    }

    private CompletionStage<Map<String, RunState>> ticked(List<Slot> slots) {
        return runs.states(slots.stream()
                .map(slot -> slot instanceof Slot.Schedule(var _, var schedule) ? schedule.run() : null)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> run(String id, int lastStep) {
        return metrics.read(() -> runs.parked(id, lastStep));
    }

    // --- timers

    @Override
    public CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return timers(shard, after, until, Due::outline);
    }

    @Override
    public CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return metrics.read(() -> ShardSlices.delayed(cql, DUE, shard, due, id)
                .thenApply(
                        found -> found.map(row -> due(row, message -> message).message())));
    }

    @Override
    public CompletionStage<List<Due>> timers(int shard, Instant after, Instant until) {
        return timers(shard, after, until, message -> message);
    }

    private CompletionStage<List<Due>> timers(int shard, Instant after, Instant until, UnaryOperator<Message> kept) {
        return metrics.read(() -> ShardSlices.own(cql, shard, SlotKind.DUE)
                .thenCompose(rows -> timers(shard, SlotRow.of(rows), after, until, kept)));
    }

    private CompletionStage<List<Due>> timers(
            int shard, List<SlotRow> own, Instant after, Instant until, UnaryOperator<Message> kept) {
        var buckets = of(SlotKind.DUE, own)
                .map(row -> Long.valueOf(row.name()))
                .filter(bucket -> bucket >= ShardTables.dueBucket(after) && bucket <= ShardTables.dueBucket(until))
                .toList();
        return Parallel.all(buckets, bucket -> ShardSlices.due(cql, DUE, shard, bucket, after, until))
                .thenApply(rows -> rows.stream()
                        .flatMap(List::stream)
                        .map(row -> due(row, kept))
                        .sorted(AS_SENT)
                        .toList());
    }

    private static int sendingStep(Message message) {
        return message.cause() != null && message.cause().step() instanceof Integer step ? step : 0;
    }

    private static Due due(Row row, UnaryOperator<Message> kept) {
        var at = Instant.ofEpochSecond(row.getLong("second"), row.getInt("nano"));
        return DuePlans.OF_RUN.equals(row.getString("kind"))
                ? new Due(at, ShardTables.string(row, "id"), null)
                : new Due(at, null, kept.apply(Wire.read(ShardTables.bytes(row, "body"), Message.class)));
    }

    // --- across all shards

    @Override
    public CompletionStage<List<Waiting>> waits(String type) {
        return metrics.read(() -> ShardSlices.waits(cql, type, shards).thenApply(rows -> waits(type, rows.stream())));
    }

    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return metrics.read(() -> ShardSlices.waitForms(cql, type)
                .thenApply(rows -> rows.stream()
                        .map(row -> ShardTables.text(ShardTables.bytes(row, "body")))
                        .toList()));
    }

    @Override
    public CompletionStage<List<Waiting>> waitsAt(String type, Set<WaitAddress> addresses) {
        return metrics.read(() -> Parallel.all(addresses, address -> ShardSlices.waitsAt(cql, address.digest(), shards))
                .thenApply(found -> waits(type, found.stream().flatMap(List::stream))));
    }

    private static List<Waiting> waits(String type, Stream<Row> rows) {
        return rows.map(row -> ShardTables.bytes(row, "body"))
                .filter(body -> body.length > 0)
                .map(body -> Wire.read(body, Waiting.class))
                .filter(wait -> wait.type().equals(type))
                .sorted(BY_RUN)
                .toList();
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return metrics.read(runs::openRuns);
    }

    @Override
    public CompletionStage<Map<Integer, Long>> sequences(int first, int last) {
        var found = new ConcurrentHashMap<Integer, Long>();
        return metrics.read(() -> Parallel.all(
                        IntStream.rangeClosed(first, Math.min(last, shards - 1))
                                .boxed()
                                .toList(),
                        shard -> ShardSlices.own(cql, shard, SlotKind.HEAD)
                                .thenAccept(rows -> rows.stream()
                                        .filter(row -> ShardPlans.HEAD.equals(row.getString("name")))
                                        .forEach(head -> found.put(shard, head.getLong("n")))))
                .thenApply(_ -> found));
    }

    @Override
    public OldMessages<?> oldMessages(Instant before) {
        return pruning.new Pass(() -> before);
    }

    @Override
    public CompletionStage<OldMessages<?>> oldMessages(PrunePlan plan) {
        return CompletableFuture.completedStage(pruning.new Pass(plan));
    }
}
