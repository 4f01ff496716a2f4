package kontor.kernel.backend;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.ShardRows.StoredShard;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import org.jspecify.annotations.Nullable;

/** Assembles a shard from its rows: which of them it needs in memory, and in which order. */
public final class Recovery {
    /** A shard starts with the oldest of its runs, up to this size, and reads the others when their turn comes. */
    private static final int FIRST_BYTES = 32 << 10;

    private final StoredShard stored;
    private final Instant horizon;

    private long sequence;
    private long bytesRead;
    private final Deque<ListedRun> listed = new ArrayDeque<>();
    private final Map<Integer, Long> posted = new HashMap<>();
    private final Map<Integer, Long> taken = new HashMap<>();
    private final List<Outgoing> outbox = new ArrayList<>();
    private final List<DelayedMessage> delayed = new ArrayList<>();
    private final List<Waiting> waits = new ArrayList<>();
    private final List<OpenEach> each = new ArrayList<>();
    private final List<FlowRow> flow = new ArrayList<>();
    private final List<ScheduleState> schedules = new ArrayList<>();
    private final List<ActiveRun> active = new ArrayList<>();
    private final List<Due> sleepers;

    private Recovery(StoredShard stored, Instant horizon) {
        this.stored = stored;
        this.horizon = horizon;
        this.sleepers = new ArrayList<>(stored.sleepers());
    }

    /** Returns a run's timer, or null unless the run is suspended until a time. */
    public static @Nullable Due timer(RunRecord run) {
        return switch (run.state()) {
            case SLEEPING, WAITING, RETRYING -> run.wakeAt() == null ? null : new Due(run.wakeAt(), run.id(), null);
            case RUNNING, BLOCKED, COMPLETED, FAILED, REFUSED, CANCELLED -> null;
        };
    }

    /** Whether a run is executing, or would be if a release had its code. */
    public static boolean isAwake(RunRecord run) {
        return run.state() == RunState.RUNNING || run.state() == RunState.BLOCKED;
    }

    /** Whether a recovery needs a run: it is awake, or due within the horizon. */
    public static boolean needs(RunRecord run, Instant horizon) {
        var timer = timer(run);
        return timer == null ? isAwake(run) : !timer.at().isAfter(horizon);
    }

    /** Returns the timers in (after, until], earliest first. */
    static List<Due> due(List<Due> timers, Instant after, Instant until) {
        return timers.stream()
                .filter(timer -> timer.at().isAfter(after) && !timer.at().isAfter(until))
                .sorted(comparing(Due::at))
                .toList();
    }

    static CompletionStage<ShardSnapshot> read(ShardRows rows, int shard, Instant horizon) {
        return rows.read(shard, horizon).thenCompose(stored -> {
            var recovery = new Recovery(stored, horizon);
            stored.slots().forEach(recovery::add);
            stored.runs().forEach(recovery::add);
            stored.listed().forEach(recovery::add);
            return Parallel.repeat(() -> recovery.readNext(rows)).thenApply(_ -> recovery.snapshot(shard));
        });
    }

    private CompletionStage<Boolean> readNext(ShardRows rows) {
        if (listed.isEmpty() || bytesRead >= FIRST_BYTES) {
            return CompletableFuture.completedStage(false);
        }
        return rows.run(listed.remove().id(), Integer.MAX_VALUE).thenApply(found -> {
            found.ifPresent(one -> {
                add(one);
                bytesRead += WriteSizes.message(one.message())
                        + one.steps().stream().mapToLong(WriteSizes::step).sum();
            });
            return true;
        });
    }

    private void add(ListedRun run) {
        if (run.state() == RunState.SLEEPING && !run.isCancelling() && run.wakeAt() != null) {
            sleepers.add(new Due(run.wakeAt(), run.id(), null));
        } else {
            listed.add(run);
        }
    }

    private void add(Slot slot) {
        switch (slot) {
            case Slot.Head head -> sequence = head.sequence();
            case Slot.Lane lane -> {
                raise(taken, lane.peer(), lane.taken());
                raise(posted, lane.peer(), lane.sent());
            }
            case Slot.Posted(var envelope) -> {
                outbox.add(envelope);
                raise(posted, envelope.to(), envelope.sequence());
            }
            case Slot.Delayed(var message) -> {
                if (!message.due().isAfter(horizon)) {
                    delayed.add(message);
                }
            }
            case Slot.Wait(var wait) -> waits.add(wait);
            case Slot.Each(var open) -> each.add(open);
            case Slot.Flow(var row) -> flow.add(row);
            case Slot.Schedule(var rule, var schedule) -> schedules.add(state(rule, schedule));
        }
    }

    private static void raise(Map<Integer, Long> sequences, int peer, long sequence) {
        if (sequence > 0) {
            sequences.merge(peer, sequence, Math::max);
        }
    }

    private ScheduleState state(String rule, StoredSchedule schedule) {
        var last = schedule.run() == null ? null : stored.ticked().get(schedule.run());
        return new ScheduleState(
                rule,
                Objects.requireNonNullElse(schedule.last(), Instant.MIN),
                schedule.paused(),
                last == null || last.ended() ? null : schedule.run(),
                schedule.times());
    }

    // A sleeping run needs only its timer, unless an operator has acted on it: one that is being cancelled ends during
    // recovery.
    private void add(ActiveRun one) {
        var run = one.run();
        if (!needs(run, horizon)) {
            return;
        }
        if (run.state() == RunState.SLEEPING && run.operations().isEmpty()) {
            sleepers.add(Objects.requireNonNull(timer(run)));
        } else {
            active.add(one);
        }
    }

    private ShardSnapshot snapshot(int shard) {
        outbox.sort(comparingInt(Outgoing::to).thenComparingLong(Outgoing::sequence));
        delayed.sort(comparing(DelayedMessage::due));
        each.sort(comparing(OpenEach::run).thenComparingInt(OpenEach::step));
        waits.sort(comparing(Waiting::run).thenComparingInt(Waiting::step));
        schedules.sort(comparing(ScheduleState::rule));
        var pages = stored.pages().stream().filter(page -> page.open() > 0).toList();
        return new ShardSnapshot(
                shard,
                sequence,
                active,
                stored.pending(),
                outbox,
                posted,
                taken,
                delayed,
                each,
                schedules,
                waits,
                pages,
                flow,
                sleepers,
                List.copyOf(listed));
    }
}
