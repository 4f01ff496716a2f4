package kontor.testkit.virtual;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import kontor.kernel.entity.Stored;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Model;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.RulePauses;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.core.ResumeRates;
import kontor.kernel.shard.log.JointLog;
import kontor.sdk.KontorException;
import kontor.testkit.virtual.Chance.Fate;
import org.jspecify.annotations.Nullable;

/** The state that the parts of a virtual node share: time, the task queue, the store, and chance. */
final class VirtualContext {
    RulePauses pauses = RulePauses.NONE;
    /** The last read of the pauses, while the node cannot repeat it. */
    @Nullable
    RulePauses stalePauses;

    final ResumeRates rates = new ResumeRates(() -> 1, () -> TimeUnit.MILLISECONDS.toNanos(now().toEpochMilli()));

    final Model model;
    final RetainedModels releases = new RetainedModels();
    final Store store;
    final Outside outside;
    final Chance chance;

    /** Whether entities are written as on a node of a cluster. A simulation decides that once, by chance. */
    final boolean isInCluster;

    final Witness witness;
    final Guard guard = new Guard(new VirtualWorkers());
    final Timers timers = new Timers();
    LogicalClock stamps = newStamps();

    /** Stands in for a random number, and so outlasts crashes. */
    long nonces;

    private final List<Runnable> tasks = new ArrayList<>();
    private final Map<Boolean, JointLog> jointLogs = new HashMap<>();
    private Instant now;
    private Instant moment;

    /** How many actions have had the present time. */
    private long actions;

    VirtualContext(Model model, Store store, Outside outside, Chance chance, Witness witness, Instant now) {
        this.model = model;
        this.store = store;
        this.outside = outside;
        this.chance = chance;
        this.isInCluster = chance.isRemote();
        this.witness = witness;
        this.now = now;
        this.moment = now;
    }

    KnownPauses knownPauses() {
        return stalePauses == null ? new KnownPauses(pauses, false) : new KnownPauses(stalePauses, true);
    }

    // --- time

    Instant now() {
        return now;
    }

    void set(Instant time) {
        if (time.isAfter(now)) {
            now = time;
            actions = 0;
        }
    }

    /** The time at which the next thing happens. */
    Instant moment() {
        actions += chance.blink().isZero() ? 1 : 0;
        var next = moment.plus(chance.blink());
        moment = next.isAfter(now) ? next : now;
        return moment;
    }

    /** The last moment that was given out. */
    Instant lastMoment() {
        return moment.isAfter(now) ? moment : now;
    }

    /** Returns a clock whose stamps grow with each action, as those of a node do, although no virtual time passes. */
    LogicalClock newStamps() {
        return new LogicalClock(time -> time.plusNanos(actions));
    }

    // --- tasks

    void task(Runnable task) {
        tasks.add(task);
    }

    /** Runs an action now, or after the delay that chance chooses. */
    void delayed(Runnable action) {
        delayed(chance.delay(), action);
    }

    void delayed(@Nullable Duration delay, Runnable action) {
        if (delay == null) {
            action.run();
        } else if (delay.isZero()) {
            task(action);
        } else {
            timers.at(now.plus(delay), action);
        }
    }

    boolean hasTasks() {
        return !tasks.isEmpty();
    }

    boolean doNext() {
        if (tasks.isEmpty()) {
            return false;
        }
        tasks.remove(chance.next(tasks.size())).run();
        return true;
    }

    /** Returns the log of a shard's node. A cluster has two nodes, one of them with every third shard. */
    JointLog jointLog(int shard) {
        return jointLogs.computeIfAbsent(
                isInCluster && shard % 3 == 0, _ -> new JointLog(new VirtualJointWriter(this)));
    }

    void forgetTasks() {
        jointLogs.clear();
        tasks.clear();
        timers.clear();
    }

    // --- the store

    /** Writes, and may die before or after; fails as the store does. */
    void write(Write write) {
        // To a witness, a record with nothing but an entity's write is that write.
        var shown = write instanceof ShardRecord record
                        && record.events().stream()
                                        .filter(event -> !(event instanceof ShardEvent.Delivered))
                                        .count()
                                == 1
                        && record.entities().size() == 1
                ? record.entities().getFirst()
                : write;
        point(Point.Kind.BEFORE_WRITE, shown);
        var refusal = chance.refusal();
        if (refusal != null) {
            throw refusal;
        }
        try {
            join(store.write(write));
        } catch (KontorException e) {
            witness.refused(write, e.toString(), now);
            throw e;
        }
        witness.wrote(shown, now);
        point(Point.Kind.AFTER_WRITE, shown);
    }

    private void point(Point.Kind kind, Write write) {
        switch (write) {
            case ShardRecord record ->
                point(kind, record.shard(), "record " + record.sequence() + " of shard " + record.shard());
            case Stored stored ->
                point(
                        kind,
                        stored.shard(),
                        stored.noun() + " '" + stored.id() + "' version "
                                + stored.event().version());
            default -> throw new IllegalArgumentException("not a write: " + write);
        }
    }

    void point(Point.Kind kind, int shard, String what) {
        var point = new Point(kind, shard, what, now);
        var fate = chance.fate(point);
        if (fate != Fate.GOES_ON) {
            throw new Crash(point, fate == Fate.NODE_DIES);
        }
    }

    <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KontorException refused) {
                throw refused;
            }
            throw e;
        }
    }
}
