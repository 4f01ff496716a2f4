package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.OpenPage;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import kontor.kernel.where.WaitAddress;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Parallel;
import kontor.store.cassandra.shard.DuePlans;
import kontor.store.cassandra.shard.MessagePlans.Location;
import kontor.store.cassandra.shard.PagePlans.Counts;
import kontor.store.cassandra.shard.ShardPlans;
import kontor.store.cassandra.shard.ShardSlices;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.SlotKind;
import kontor.store.cassandra.shard.WaitPlans;

/** Reads a shard's state for its recovery, its due timers, and the runs that wait for a message. */
public final class ShardReads {
    private static final String DUE = "second, nano, kind, id, body";
    private static final Comparator<Waiting> BY_RUN =
            Comparator.comparing(Waiting::run).thenComparingInt(Waiting::step);

    private final Cql cql;
    private final int shards;
    private final RunReads runs;
    private final MessageReads messages;

    /** A row of {@code k_shard}. */
    private record SlotRow(SlotKind kind, String name, long n, long m, byte[] body) {
        static Optional<SlotRow> of(Row row) {
            var kind = SlotKind.of(row.getInt("kind"));
            var name = ShardTables.string(row, "name");
            return kind == null || name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new SlotRow(
                            kind, name, row.getLong("n"), row.getLong("m"), ShardTables.bytes(row, "body")));
        }
    }

    /** The data in other tables that a shard's own rows refer to. */
    private record ReferencedRows(
            List<ActiveRun> active, List<Message> pending, List<OpenPage> pages, List<ScheduleState> schedules) {}

    public ShardReads(Cql cql, int shards) {
        this.cql = cql;
        this.shards = shards;
        this.runs = new RunReads(cql, shards);
        this.messages = new MessageReads(cql);
    }

    // --- recovery

    public CompletionStage<ShardSnapshot> shard(int shard, Instant horizon) {
        return ShardSlices.own(cql, shard).thenCompose(rows -> {
            var own = rows.stream().map(SlotRow::of).flatMap(Optional::stream).toList();
            return due(shard, buckets(own), Instant.MIN, horizon)
                    .thenCompose(due -> referenced(own, due).thenApply(parts -> snapshot(shard, own, due, parts)));
        });
    }

    private static List<SlotRow> of(SlotKind kind, List<SlotRow> own) {
        return own.stream().filter(row -> row.kind() == kind).toList();
    }

    private CompletionStage<ReferencedRows> referenced(List<SlotRow> own, List<Due> due) {
        var awake = new LinkedHashSet<String>();
        of(SlotKind.RUN, own).forEach(row -> awake.add(row.name()));
        due.stream().map(Due::run).filter(Objects::nonNull).forEach(awake::add);
        var active = active(awake);
        var pending = pending(of(SlotKind.PENDING, own));
        var pages = pages(of(SlotKind.PAGE, own));
        var schedules = Parallel.all(of(SlotKind.SCHEDULE, own), this::schedule);
        return active.thenCombine(pending, (one, two) -> new ReferencedRows(one, two, List.of(), List.of()))
                .thenCombine(
                        pages,
                        (partial, more) -> new ReferencedRows(partial.active(), partial.pending(), more, List.of()))
                .thenCombine(
                        schedules,
                        (partial, more) ->
                                new ReferencedRows(partial.active(), partial.pending(), partial.pages(), more));
    }

    private static ShardSnapshot snapshot(int shard, List<SlotRow> own, List<Due> due, ReferencedRows parts) {
        var posted = new HashMap<Integer, Long>();
        var taken = new HashMap<Integer, Long>();
        for (var row : of(SlotKind.LANE, own)) {
            var peer = Integer.parseInt(row.name());
            if (row.n() > 0) {
                taken.put(peer, row.n());
            }
            if (row.m() > 0) {
                posted.put(peer, row.m());
            }
        }
        return new ShardSnapshot(
                shard,
                of(SlotKind.HEAD, own).stream()
                        .filter(row -> row.name().equals(ShardPlans.HEAD))
                        .mapToLong(SlotRow::n)
                        .findFirst()
                        .orElse(0),
                parts.active(),
                parts.pending(),
                of(SlotKind.OUTBOX, own).stream()
                        .map(row -> new Outgoing((int) row.n(), row.m(), Wire.read(row.body(), Envelope.class)))
                        .sorted(Comparator.comparingInt(Outgoing::to).thenComparingLong(Outgoing::sequence))
                        .toList(),
                posted,
                taken,
                delayed(due),
                of(SlotKind.EACH, own).stream()
                        .map(ShardReads::each)
                        .sorted(Comparator.comparing(OpenEach::run).thenComparingInt(OpenEach::step))
                        .toList(),
                parts.schedules(),
                of(SlotKind.WAIT, own).stream()
                        .map(row -> Wire.read(row.body(), Waiting.class))
                        .sorted(BY_RUN)
                        .toList(),
                parts.pages(),
                of(SlotKind.FLOW, own).stream()
                        .map(row -> Wire.read(row.body(), FlowRow.class))
                        .toList(),
                // A timer's slot does not say why its run waits.
                List.of());
    }

    private CompletionStage<List<ActiveRun>> active(Collection<String> ids) {
        return Parallel.all(ids, runs::details)
                .thenApply(found -> found.stream()
                        .flatMap(Optional::stream)
                        .filter(details -> details.message() != null
                                && !details.stored().run().state().ended())
                        .sorted(Comparator.comparingLong((RunReads.RunDetails details) ->
                                        details.stored().position())
                                .thenComparingInt(details -> details.stored().n()))
                        .map(RunReads.RunDetails::active)
                        .toList());
    }

    private CompletionStage<List<Message>> pending(List<SlotRow> rows) {
        var places = rows.stream()
                .map(row -> new Location(row.n(), ShardTables.text(row.body())))
                .sorted(Comparator.comparingLong(Location::position))
                .toList();
        return Parallel.all(places, messages::at)
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    private CompletionStage<List<OpenPage>> pages(List<SlotRow> rows) {
        var sorted = rows.stream()
                .sorted(Comparator.comparingLong(row -> Long.parseLong(row.name())))
                .toList();
        return Parallel.all(
                        sorted,
                        row -> messages.at(new Location(Long.parseLong(row.name()), ShardTables.text(row.body())))
                                .thenApply(found -> found.map(message -> page(row, message))))
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    private static OpenPage page(SlotRow row, Message message) {
        var counts = Counts.of(row.n(), row.m());
        return new OpenPage(message, counts.open(), counts.completed(), counts.failed());
    }

    private CompletionStage<ScheduleState> schedule(SlotRow row) {
        var schedule = Wire.read(row.body(), StoredSchedule.class);
        return runs.state(schedule.run())
                .thenApply(state -> new ScheduleState(
                        row.name(),
                        schedule.last() == null ? Instant.MIN : schedule.last(),
                        schedule.paused(),
                        state.isPresent() && !state.get().ended() ? schedule.run() : null,
                        schedule.times()));
    }

    private static OpenEach each(SlotRow row) {
        var run = WaitPlans.run(row.name());
        return new OpenEach(
                run, Integer.parseInt(row.name().substring(run.length() + 1)), Wire.read(row.body(), EachState.class));
    }

    private static List<DelayedMessage> delayed(List<Due> due) {
        var delayed = new ArrayList<DelayedMessage>();
        for (var one : due) {
            var message = one.message();
            if (message != null) {
                delayed.add(new DelayedMessage(message, one.at()));
            }
        }
        return delayed;
    }

    // --- timers

    public CompletionStage<List<Due>> due(int shard, Instant after, Instant until) {
        return ShardSlices.own(cql, shard, SlotKind.DUE)
                .thenCompose(rows -> due(
                        shard,
                        buckets(rows.stream()
                                .map(SlotRow::of)
                                .flatMap(Optional::stream)
                                .toList()),
                        after,
                        until));
    }

    private static List<Long> buckets(List<SlotRow> own) {
        return of(SlotKind.DUE, own).stream()
                .map(row -> Long.valueOf(row.name()))
                .sorted()
                .toList();
    }

    private CompletionStage<List<Due>> due(int shard, List<Long> buckets, Instant after, Instant until) {
        var wanted = buckets.stream()
                .filter(bucket -> bucket >= ShardTables.dueBucket(after) && bucket <= ShardTables.dueBucket(until))
                .toList();
        return Parallel.all(wanted, bucket -> ShardSlices.due(cql, DUE, shard, bucket, after, until))
                .thenApply(rows -> rows.stream()
                        .flatMap(List::stream)
                        .map(ShardReads::due)
                        .filter(due -> due.at().isAfter(after) && !due.at().isAfter(until))
                        .toList());
    }

    private static Due due(Row row) {
        var at = Instant.ofEpochSecond(row.getLong("second"), row.getInt("nano"));
        return DuePlans.OF_RUN.equals(row.getString("kind"))
                ? new Due(at, ShardTables.string(row, "id"), null)
                : new Due(at, null, Wire.read(ShardTables.bytes(row, "body"), Message.class));
    }

    // --- across all shards

    public CompletionStage<List<Waiting>> waiting(String type) {
        return ShardSlices.waits(cql, type, shards).thenApply(rows -> waits(type, rows.stream()));
    }

    public CompletionStage<List<String>> waitForms(String type) {
        return ShardSlices.waitForms(cql, type)
                .thenApply(rows -> rows.stream()
                        .map(row -> ShardTables.text(ShardTables.bytes(row, "body")))
                        .toList());
    }

    public CompletionStage<List<Waiting>> waitingAt(String type, Set<WaitAddress> addresses) {
        return Parallel.all(addresses, address -> ShardSlices.waitsAt(cql, address.digest(), shards))
                .thenApply(found -> waits(type, found.stream().flatMap(List::stream)));
    }

    private static List<Waiting> waits(String type, Stream<Row> rows) {
        return rows.map(row -> ShardTables.bytes(row, "body"))
                .filter(body -> body.length > 0)
                .map(body -> Wire.read(body, Waiting.class))
                .filter(wait -> wait.type().equals(type))
                .sorted(BY_RUN)
                .toList();
    }

    /** Returns the sequence of a shard's last record, or 0 if it has none. */
    public CompletionStage<Long> sequence(int shard) {
        return ShardSlices.own(cql, shard, SlotKind.HEAD)
                .thenApply(rows -> rows.stream()
                        .filter(row -> ShardPlans.HEAD.equals(row.getString("name")))
                        .map(row -> row.getLong("n"))
                        .findFirst()
                        .orElse(0L));
    }

    /** Returns the shards that have records, in order. */
    public CompletionStage<List<Integer>> shards() {
        return Parallel.all(
                        IntStream.range(0, shards).boxed().toList(),
                        shard -> sequence(shard).thenApply(last -> last > 0 ? List.of(shard) : List.<Integer>of()))
                .thenApply(found -> found.stream().flatMap(List::stream).toList());
    }
}
