package kontor.pekko.shard;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import kontor.kernel.port.Store.Due;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.PekkoNode;
import kontor.pekko.node.NodeContext;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The timers of a shard: wakes runs and delayed messages, and drives the {@code every} rules. Only timers within the horizon are
 * in memory; the rest are read from the store as their time approaches.
 */
final class Scheduler extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final String NEXT = "next";
    /** The maximum sleep, which bounds how late a change of the clock is noticed. */
    private static final Duration MAX_SLEEP = Duration.ofSeconds(10);

    /** A tick that is noticed only after the next one counts as missed. Few shards have a schedule, so they can look more often. */
    private static final Duration MAX_SLEEP_BEFORE_ALARM = Duration.ofSeconds(1);

    private final int shard;
    private final NodeContext node;
    private final Consumer<ShardCommand> shardActor;
    // Timers with the same time fire in the order in which they were set, so that the messages of a run keep theirs.
    private final PriorityQueue<Timer> heap =
            new PriorityQueue<>(Comparator.comparing(Timer::at).thenComparingLong(Timer::number));
    // The keys of the heap's timers: the same timer may come from both the store and the shard actor.
    private final Set<Key> known = new HashSet<>();
    // The timers of the schedules and of the gates, by the command that each sends. A later one replaces it.
    private final Map<ShardCommand, Instant> alarms = new HashMap<>();
    // Timers beyond the horizon that were set during a read of the store, which may not see them.
    private final List<Due> addedDuringRead = new ArrayList<>();
    private Instant horizon;
    private boolean reading;
    private long timers;

    private record Timer(Due due, long number) {
        Instant at() {
            return due.at();
        }
    }

    private record Key(Instant at, @Nullable String id) {
        Key(Due due) {
            this(due.at(), due.message() == null ? due.run() : due.message().id());
        }
    }

    private record Wake() {}

    private record Refilled(List<Due> dues, Instant until) {}

    private record RefillFailed() {}

    private Scheduler(int shard, NodeContext node, Instant horizon, Consumer<ShardCommand> shardActor) {
        this.shard = shard;
        this.node = node;
        this.shardActor = shardActor;
        this.horizon = horizon;
    }

    /** A scheduler that is sent all timers before {@code horizon}, and reads later ones itself. */
    static Props props(int shard, NodeContext node, Instant horizon, Consumer<ShardCommand> shardActor) {
        return Props.create(Scheduler.class, () -> new Scheduler(shard, node, horizon, shardActor));
    }

    private Instant now() {
        return PekkoNode.dueUntil();
    }

    @Override
    public void preStart() {
        plan();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Due.class, this::add)
                .match(Effect.TickTimer.class, tick -> setAlarm(new ShardCommand.TickDue(tick.rule()), tick.at()))
                .match(Effect.GateTimer.class, gates -> setAlarm(new ShardCommand.GatesDue(), gates.at()))
                .match(Wake.class, _ -> fireDue())
                .match(Refilled.class, this::refilled)
                .match(RefillFailed.class, _ -> {
                    reading = false;
                    addedDuringRead.clear();
                })
                .build();
    }

    private void add(Due due) {
        if (due.at().isBefore(horizon)) {
            keep(due);
            if (heap.element().number() == timers) {
                plan();
            }
        } else if (reading) {
            addedDuringRead.add(due);
        }
    }

    private void setAlarm(ShardCommand command, Instant at) {
        alarms.put(command, at);
        plan();
    }

    private void plan() {
        var now = now();
        var at = now.plus(alarms.isEmpty() ? MAX_SLEEP : MAX_SLEEP_BEFORE_ALARM);
        var first = heap.peek();
        if (first != null && first.at().isBefore(at)) {
            at = first.at();
        }
        if (!reading && refillAt().isBefore(at)) {
            at = refillAt();
        }
        for (var alarm : alarms.values()) {
            at = alarm.isBefore(at) ? alarm : at;
        }
        var pause = Duration.between(now, at);
        getTimers().startSingleTimer(NEXT, new Wake(), pause.isNegative() ? Duration.ZERO : pause.plusMillis(1));
    }

    private Instant refillAt() {
        return horizon.minus(node.settings().horizon().dividedBy(2));
    }

    private void fireDue() {
        var now = now();
        while (!heap.isEmpty() && !heap.peek().at().isAfter(now)) {
            var due = heap.remove().due();
            known.remove(new Key(due));
            shardActor.accept(new ShardCommand.Woken(due));
        }
        alarms.entrySet().removeIf(alarm -> {
            var due = !alarm.getValue().isAfter(now);
            if (due) {
                shardActor.accept(alarm.getKey());
            }
            return due;
        });
        refill(now);
        plan();
    }

    private void refill(Instant now) {
        if (reading || now.isBefore(refillAt())) {
            return;
        }
        reading = true;
        var self = getSelf();
        var until = now.plus(node.settings().horizon());
        // The range includes the old horizon and excludes the new one, which belongs to the next read.
        node.store().outlines(shard, horizon.minusNanos(1), until.minusNanos(1)).whenComplete((dues, failure) -> {
            if (failure != null) {
                LOG.warn("shard {}: timers until {} could not be read; retrying", shard, until, failure);
            }
            self.tell(failure == null ? new Refilled(dues, until) : new RefillFailed(), ActorRef.noSender());
        });
    }

    private void refilled(Refilled refilled) {
        reading = false;
        horizon = refilled.until();
        refilled.dues().forEach(this::keep);
        addedDuringRead.stream().filter(due -> due.at().isBefore(horizon)).forEach(this::keep);
        addedDuringRead.clear();
        plan();
    }

    private void keep(Due due) {
        if (known.add(new Key(due))) {
            heap.add(new Timer(due, ++timers));
        }
    }
}
