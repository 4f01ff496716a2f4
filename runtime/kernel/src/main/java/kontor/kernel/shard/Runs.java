package kontor.kernel.shard;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.RunLifecycle.Input;
import org.jspecify.annotations.Nullable;

/** The runs that a shard has in memory: starts each when it has its permits and its turn, and lets it leave again. */
final class Runs {
    private final ShardContext context;
    private final Backlog backlog;
    private final PendingReads reads;
    private final RunWaiters waiters;
    private final PassTable table;
    private final Passes passes;
    private final Batches batches;
    private final Coordinator coordinator;
    private final Turns turns = new Turns();
    private final Map<String, LoadedRun> loadedRuns = new HashMap<>();
    private final Set<String> blocked = new LinkedHashSet<>();
    /** The runs in memory whose turn has come while the node is paused. */
    private final Set<String> held = new LinkedHashSet<>();

    /** The runs in memory whose turn has come before the transaction of an earlier attempt was applied. */
    private final Set<String> behindCommit = new HashSet<>();

    private long tokens;
    private int executing;

    Runs(
            ShardContext context,
            Backlog backlog,
            PendingReads reads,
            RunWaiters waiters,
            PassTable table,
            Passes passes,
            Batches batches,
            Coordinator coordinator) {
        this.coordinator = coordinator;
        this.context = context;
        this.backlog = backlog;
        this.reads = reads;
        this.waiters = waiters;
        this.table = table;
        this.passes = passes;
        this.batches = batches;
    }

    int size() {
        return loadedRuns.size();
    }

    /** How many runs have a thread; the others in memory wait for their turn, or for the end of a pause. */
    int executing() {
        return executing;
    }

    boolean isLoaded(String run) {
        return loadedRuns.containsKey(run);
    }

    /** Returns a run that is in memory; null for any other. */
    @Nullable
    LoadedRun find(String run) {
        return loadedRuns.get(run);
    }

    // --- starting

    /** Starts a run that has just been accepted. */
    void begin(RunRecord run, Message message, Instant now, Out out) {
        if (run.state() == RunState.BLOCKED) {
            blocked(run.id());
        } else {
            enter(new LoadedRun(run, message, List.of(), LoadedRun.Start.FIRST), true, now, out);
        }
    }

    /** Fails a run that has just been accepted. It ends with a later command, when its caller has begun to wait. */
    void fail(RunRecord run, Message message, Refused error, Out out) {
        passes.fail(run, error, out);
        suspendAs(new LoadedRun(run, message, List.of(), LoadedRun.Start.FIRST), Input.WAIT, null, out);
    }

    /** Loads a run into memory. It starts when its turn comes. */
    void enter(LoadedRun loaded, Instant now, Out out) {
        enter(loaded, false, now, out);
    }

    private void enter(LoadedRun loaded, boolean isNew, Instant now, Out out) {
        reads.changed(loaded.run.id());
        var rule = context.model().ruleOf(loaded.run);
        // A run that kept its turn before its rule had gates passes none: runs with permits may be waiting for it.
        var gated = table.has(loaded.run.id()) || (passes.controls(loaded.run, rule) && !turns.isKept(loaded.run.id()));
        if (gated && !EachPage.isBranch(loaded.message) && !passes.admits(loaded, isNew, now, out)) {
            suspendAs(loaded, Input.WAIT, null, out);
            passes.queued(loaded, now, out);
            return;
        }
        loadedRuns.put(loaded.run.id(), loaded);
        var parallel = rule == null || rule.options().parallel() || loaded.run.row() != null;
        if (parallel || turns.take(key(loaded.run), loaded.run.id())) {
            start(loaded, out);
        }
    }

    private String key(RunRecord run) {
        return context.model().firstNameOf(run.rule()) + "\u0000" + run.subject();
    }

    private void start(LoadedRun loaded, Out out) {
        if (context.holds(loaded.run.rule())) {
            held.add(loaded.run.id());
            return;
        }
        if (coordinator.holds(loaded.run.id())) {
            behindCommit.add(loaded.run.id());
            return;
        }
        loaded.token = ++tokens;
        executing++;
        out.effect(new Effect.Start(loaded.ticket(), loaded.token));
    }

    /** Starts the runs that the pause has held. */
    void startHeld(Out out) {
        held.forEach(run -> start(Objects.requireNonNull(loadedRuns.get(run)), out));
        held.clear();
    }

    /** Lets the runs continue whose transactions have been applied. */
    void continueCommitted(Out out) {
        for (var run = coordinator.nextFinished(); run != null; run = coordinator.nextFinished()) {
            var loaded = loadedRuns.get(run);
            if (loaded != null && loaded.token > 0) {
                out.effect(new Effect.Recorded(run, loaded.token));
            } else if (loaded != null && behindCommit.remove(run)) {
                start(loaded, out);
            }
        }
    }

    // --- leaving

    /** Ends all waits of a step. */
    static void endWaits(String run, WaitKey key, Out out) {
        key.all().forEach(wait -> out.event(new ShardEvent.AwaitingOver(run, wait)));
    }

    /** Sets a run's timer, if it has a time to wake. */
    static void timer(RunRecord run, Out out) {
        if (run.wakeAt() != null) {
            out.effect(new Effect.Timer(new Due(run.wakeAt(), run.id(), null)));
        }
    }

    void suspendAs(LoadedRun loaded, Input input, @Nullable Instant wakeAt, Out out) {
        var run = loaded.run.until(RunLifecycle.next(loaded.run.state(), input), wakeAt);
        moved(loaded, run, null, out);
        timer(run, out);
    }

    void moved(LoadedRun loaded, RunRecord run, @Nullable Outcome outcome, Out out) {
        loaded.run = run;
        reads.changed(run.id());
        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, outcome, out);
    }

    // Unloads a run, and starts the next one that waits for its turn.
    void leave(LoadedRun loaded, Status resting, Instant now, Out out) {
        unload(loaded, now, out);
        batches.left(loaded, now, out);
        if (resting != Status.EXECUTING) {
            passes.left(loaded.run, resting, now, out);
        }
        if (!loaded.run.state().ended()) {
            passes.tellParent(loaded, now, out);
        }
        var next = turns.leave(key(loaded.run), loaded.run.id());
        var following = next == null ? null : loadedRuns.get(next);
        if (following != null) {
            start(following, out);
        }
    }

    private void unload(LoadedRun loaded, Instant now, Out out) {
        coordinator.abandon(loaded.run.id(), now, out);
        behindCommit.remove(loaded.run.id());
        loadedRuns.remove(loaded.run.id());
        held.remove(loaded.run.id());
        backlog.finished(loaded.run.id());
        if (loaded.token > 0) {
            executing--;
        }
    }

    /** Schedules a run's next attempt. */
    void retry(LoadedRun loaded, RunRecord run, Refused error, Instant at, Instant now, Out out) {
        var next = run.until(RunLifecycle.next(run.state(), Input.BACK_OFF), at).withError(error);
        moved(loaded, next, null, out);
        timer(next, out);
        if (isInOrder(next)) {
            unload(loaded, now, out);
            turns.keep(next.id());
        } else {
            leave(loaded, Status.RETRYING, now, out);
        }
    }

    /**
     * Starts the attempt that compensates, as soon as the run's steps have been read. A run in memory keeps its turn and its permits
     * meanwhile, so no other run of its subject sees the effects that it is about to reverse.
     */
    void compensate(LoadedRun loaded, Refused error, Instant now, Out out) {
        var id = loaded.run.id();
        moved(loaded, loaded.run.starting(1, loaded.run.fingerprint()).withError(error), null, out);
        blocked.remove(id);
        var pass = table.of(id);
        if (isLoaded(id)) {
            unload(loaded, now, out);
            if (turns.has(key(loaded.run), id)) {
                turns.keep(id);
            }
        } else if (pass != null && pass.status() != Status.EXECUTING) {
            // It may be queued at a throttle.
            passes.left(loaded.run, Status.RETRYING, now, out);
        }
        reads.request(id, out);
    }

    /** Blocks a run that no code can continue. */
    void block(LoadedRun loaded, Refused error, Instant now, Out out) {
        moved(
                loaded,
                loaded.run
                        .in(RunLifecycle.next(loaded.run.state(), Input.BLOCK))
                        .withError(error),
                null,
                out);
        blocked(loaded.run.id());
        leave(loaded, Status.SUSPENDED, now, out);
    }

    void blocked(String run) {
        blocked.add(run);
    }

    boolean isBlocked(String run) {
        return blocked.contains(run);
    }

    /** Retries the blocked runs: another release may have the code that they need. */
    void unblock() {
        blocked.forEach(reads::answered);
        blocked.clear();
    }

    private boolean isInOrder(RunRecord run) {
        var rule = context.model().ruleOf(run);
        return rule != null && rule.options().inOrder() && run.row() == null && !table.has(run.id());
    }

    /** Restores, after a crash, the turn of a run that waits for a retry. */
    void restoreTurn(RunRecord run) {
        if (isInOrder(run)) {
            turns.take(key(run), run.id());
            turns.keep(run.id());
        }
    }
}
