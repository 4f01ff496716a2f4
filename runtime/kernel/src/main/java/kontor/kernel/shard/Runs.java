package kontor.kernel.shard;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.LoadedRun.Start;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.Turns.Lane;
import kontor.kernel.shard.Turns.Need;
import kontor.kernel.shard.Turns.Place;
import kontor.kernel.shard.Turns.Stage;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The runs that a shard has in memory: starts each when it has its permits and its turn, and lets it leave again. */
final class Runs {
    private static final Refused PAUSED = new Refused(
            Code.RULE_PAUSED,
            "its rule was paused, or its node could not read the pauses; it continues when that is over");

    private final ShardContext context;
    private final Backlog timers;
    private final Backlog answers;
    private final PendingReads reads;
    private final RunWaiters waiters;
    private final PassTable table;
    private final Passes passes;
    private final Batches batches;
    private final Coordinator coordinator;
    private final Turns turns;
    private final RunQueue queue;
    private final Map<String, LoadedRun> loadedRuns = new HashMap<>();
    private final Set<String> blocked = new LinkedHashSet<>();

    /** The runs in memory whose turn has come before the transaction of an earlier attempt was applied. */
    private final Set<String> behindCommit = new HashSet<>();

    /** The runs that the rate of a resumption has let pass, and that are at their gates again. */
    private final Set<String> pastRate = new HashSet<>();

    private long tokens;
    private int executing;

    Runs(
            ShardContext context,
            Backlog timers,
            Backlog answers,
            Turns turns,
            RunQueue queue,
            PendingReads reads,
            RunWaiters waiters,
            PassTable table,
            Passes passes,
            Batches batches,
            Coordinator coordinator) {
        this.coordinator = coordinator;
        this.context = context;
        this.timers = timers;
        this.answers = answers;
        this.turns = turns;
        this.queue = queue;
        this.reads = reads;
        this.waiters = waiters;
        this.table = table;
        this.passes = passes;
        this.batches = batches;
    }

    int size() {
        return loadedRuns.size();
    }

    /** How many runs have a thread; the others in memory wait for their turn. */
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

    /** Whether a run waits in the store for its turn or for room. */
    boolean isQueued(String run) {
        return turns.find(run) instanceof Place place && place.stage.isQueued();
    }

    boolean hasTurn(String run) {
        return turns.find(run) instanceof Place place && place.hasTurn();
    }

    /** Returns how the previous attempt of a queued run has ended, which its record does not show. */
    Start startOf(String run, Start otherwise) {
        return turns.find(run) instanceof Place place && place.stage.isQueued() && place.start != null
                ? place.start
                : otherwise;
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

    /** Returns the record of a run that continues. It tells a recovery if the run had given up its turn, and another has it. */
    RunRecord marked(RunRecord stored, RunRecord run, Instant now) {
        var rule = context.model().ruleOf(run);
        if (stored.state().ended()
                && context.mayBePaused(run.rule())
                && takesTurns(run, rule)
                && !passes.controls(run, rule)) {
            return run.until(RunState.RUNNING, goesAhead(run) ? null : run.startedAt());
        }
        var since = stored.state() == RunState.RUNNING ? stored.wakeAt() : now;
        return run.until(
                RunState.RUNNING, since != null && !table.has(run.id()) && isBehindAnother(run) ? since : null);
    }

    /**
     * Queues a retry before the later runs that a pause holds, so that its message does not overwrite their work. Returns false if it stays
     * behind one that is halfway through its turn.
     */
    private boolean goesAhead(RunRecord run) {
        var place = join(run.id(), run.rule(), run.subject(), true);
        var order = place.lane.order;
        var head = order.getFirst();
        boolean isHeadLater = !head.began.isBefore(run.startedAt());
        if (isHeadLater && head.isUntouched && head.stage == Stage.READY) {
            order.addFirst(place);
            queue.store(head);
            return true;
        }
        var earlier = order.stream()
                .takeWhile(one -> one != place && (one == head || one.began.isBefore(run.startedAt())))
                .toList();
        order.addFirst(place);
        earlier.reversed().forEach(order::addFirst);
        return !isHeadLater;
    }

    private boolean isBehindAnother(RunRecord run) {
        return turns.find(run.id()) instanceof Place place ? !place.hasTurn() : isTurnTaken(run.rule(), run.subject());
    }

    boolean isTurnTaken(String rule, String subject) {
        return laneOf(rule, subject) instanceof Lane lane && !lane.order.isEmpty();
    }

    private @Nullable Lane laneOf(String rule, String subject) {
        return turns.rule(context.model().firstNameOf(rule)).lanes.get(subject);
    }

    /** Loads a run into memory. It starts when its turn comes. */
    void enter(LoadedRun loaded, Instant now, Out out) {
        enter(loaded, false, now, out);
    }

    private void enter(LoadedRun loaded, boolean isNew, Instant now, Out out) {
        reads.changed(loaded.run.id());
        var rule = context.model().ruleOf(loaded.run);
        var place = turns.find(loaded.run.id());
        var isFirst = isNew || (place != null && place.isNew);
        var hasPass = table.has(loaded.run.id());
        // A run that kept its turn before its rule had gates passes none: runs with permits may be waiting for it.
        var gated = (hasPass || (passes.controls(loaded.run, rule) && (place == null || !place.isPastGates)))
                && !EachPage.isBranch(loaded.message);
        var takesTurns = takesTurns(loaded.run, rule);
        var waitsForGates =
                gated && !hasPass && takesTurns && (place == null ? anyBeforeGates(loaded.run) : !place.hasTurn());
        if (gated && !waitsForGates && !passes.admits(loaded, isFirst, lacksMemory(loaded.run), now, out)) {
            forget(loaded.run.id(), out);
            suspendAs(loaded, Input.WAIT, null, out);
            passes.queued(loaded, now, out);
            return;
        }
        if (place == null) {
            place = join(loaded.run.id(), loaded.run.rule(), loaded.run.subject(), takesTurns);
            place.began = loaded.run.startedAt();
        } else if (!takesTurns) {
            handOn(place, out);
        }
        place.isNew = isFirst;
        seat(loaded, place, rule, waitsForGates, out);
    }

    private static boolean takesTurns(RunRecord run, @Nullable RuleModel rule) {
        return rule != null && !rule.options().parallel() && run.row() == null;
    }

    // A throttled run starts as soon as it has used its permit, so it waits for memory before that.
    private boolean lacksMemory(RunRecord run) {
        return !queue.hasMemory(run.rule())
                && isThrottled(context.model().rule(run.rule()))
                && !(turns.find(run.id()) instanceof Place place && place.stage == Stage.GRANTED);
    }

    /** Leaves an admitted run in the store, with its permits unused, if it lacks memory. */
    boolean waitsForMemory(RunRecord run) {
        if (!lacksMemory(run)) {
            return false;
        }
        queue.store(placeOf(run));
        return true;
    }

    /** Leaves an admitted run in the store, without the permits of its limits, until the rate of a resumption lets it pass. */
    boolean waitsForRate(RunRecord run, Pass pass, Instant due, Instant now, Out out) {
        if (!context.paces(run.rule(), due) || pastRate.contains(run.id())) {
            return false;
        }
        var place = placeOf(run);
        if (place.due.equals(Instant.MAX)) {
            pastRate.add(run.id());
            return false;
        }
        passes.returnLimits(pass, now, out);
        queue.store(place);
        return true;
    }

    private Place placeOf(RunRecord run) {
        return turns.find(run.id()) instanceof Place place
                ? place
                : join(
                        run.id(),
                        run.rule(),
                        run.subject(),
                        takesTurns(run, context.model().ruleOf(run)));
    }

    private Place join(String run, String rule, String subject, boolean takesTurns) {
        return turns.join(run, context.model().firstNameOf(rule), subject, takesTurns);
    }

    // They were queued before their rule had gates, and must reach these first.
    private boolean anyBeforeGates(RunRecord run) {
        return turns.queued() > 0 && laneOf(run.rule(), run.subject()) instanceof Lane lane && lane.beforeGates > 0;
    }

    /** Starts a run, or lets it wait in memory or in the store. */
    private void seat(LoadedRun loaded, Place place, @Nullable RuleModel rule, boolean waitsForGates, Out out) {
        var before = place.stage;
        queue.move(place, Stage.KEPT);
        place.need = need(loaded, rule, before.isQueued() && place.need == Need.MEMORY_AND_PACE);
        place.bytes = loaded.bytes();
        place.start = loaded.start;
        place.isUntouched = loaded.isUntouched();
        place.isPastGates |= table.has(place.run);
        place.due = pastRate.remove(place.run) ? Instant.MAX : place.due.isAfter(loaded.due) ? place.due : loaded.due;
        var hasTurn = place.hasTurn();
        var stays = hasTurn
                ? before == Stage.GRANTED || queue.hasRoom(place)
                : (before == Stage.AHEAD || place.lane.queued == 0) && queue.mayWaitInMemory(place.lane, place.bytes);
        if (!stays || waitsForGates || context.holds(loaded.run.rule()) || queue.isPaused(place)) {
            store(loaded, place, out);
            return;
        }
        if (loaded.run.awaitsResumption()) {
            moved(loaded, loaded.run.withError(null), null, out);
        }
        place.isPastGates = true;
        place.isNew = false;
        loadedRuns.put(place.run, loaded);
        if (hasTurn) {
            start(loaded, out);
        } else {
            queue.move(place, Stage.LOADED);
        }
    }

    // Without the mark, a restart would take the run for interrupted, and keep it on the code that is being repaired.
    private void store(LoadedRun loaded, Place place, Out out) {
        if (queue.isPaused(place) || context.mayBePaused(loaded.run.rule())) {
            markHeld(loaded, out);
        }
        queue.store(place);
    }

    private void markHeld(LoadedRun loaded, Out out) {
        if (loaded.start != Start.INTERRUPTED && !loaded.run.awaitsResumption()) {
            moved(loaded, loaded.run.withError(PAUSED), null, out);
        }
    }

    private static boolean isThrottled(@Nullable RuleModel rule) {
        return rule != null && rule.flow().limits().stream().anyMatch(limit -> limit.period() != null);
    }

    private Need need(LoadedRun loaded, @Nullable RuleModel rule, boolean wasPaced) {
        var isLimited = rule != null
                && table.has(loaded.run.id())
                && !rule.flow().limits().isEmpty();
        if (isLimited && isThrottled(rule)) {
            return Need.NOTHING;
        }
        if (loaded.message.replyTo() != null) {
            var cause = loaded.message.cause();
            return cause != null && loaded.run.rule().equals(cause.rule()) ? Need.NOTHING : Need.MEMORY_TO_ANSWER;
        }
        var isWoken = timers.hasBegun(loaded.run.id()) || answers.hasBegun(loaded.run.id());
        return !isLimited && (wasPaced || isWoken || queue.isOfFlood(loaded.message))
                ? Need.MEMORY_AND_PACE
                : Need.MEMORY;
    }

    private void start(LoadedRun loaded, Out out) {
        var place = Objects.requireNonNull(turns.find(loaded.run.id()));
        if (context.holds(loaded.run.rule())) {
            loadedRuns.remove(place.run);
            store(loaded, place, out);
            return;
        }
        queue.move(place, Stage.EXECUTING);
        place.isUntouched = false;
        if (loaded.run.lacksTurn()) {
            moved(loaded, loaded.run.in(RunState.RUNNING), null, out);
        }
        if (coordinator.holds(loaded.run.id())) {
            behindCommit.add(loaded.run.id());
            return;
        }
        loaded.token = ++tokens;
        executing++;
        out.effect(new Effect.Start(loaded.ticket(), loaded.token));
    }

    /** Reads a queued run again, if something else has used the read that was to bring it back. */
    void readAgain(String run, Out out) {
        if (turns.find(run) instanceof Place place && place.stage.isBeingRead()) {
            reads.request(run, out);
        }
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

    // --- pausing

    /** Marks the runs of a rule that wait for their turn. Those that execute stop by themselves. */
    void pause(String rule, Out out) {
        for (var place : turns.placesOf(rule)) {
            place.due = Instant.MIN;
            if (place.stage == Stage.LOADED && loadedRuns.remove(place.run) instanceof LoadedRun loaded) {
                store(loaded, place, out);
                out.boundary();
            } else if (place.stage.isQueued() && (place.start != Start.INTERRUPTED || table.has(place.run))) {
                reads.answered(place.run);
            }
        }
    }

    /** Leaves a run in the store that has stopped before a step. It keeps its turn. */
    void paused(LoadedRun loaded, Instant now, Out out) {
        var place = Objects.requireNonNull(turns.find(loaded.run.id()));
        unload(loaded, now, out);
        if (passes.givesWayWhilePaused(loaded, now, out)) {
            forget(place.run, out);
            loaded.run = loaded.start == Start.INTERRUPTED ? loaded.run : loaded.run.withError(PAUSED);
            suspendAs(loaded, Input.WAIT, null, out);
        } else {
            // Also without a known pause, because a cancellation must know that the run may owe an undo.
            markHeld(loaded, out);
            place.isUntouched = loaded.isUntouched();
            queue.store(place);
        }
    }

    /** Frees the shared limits of paused parents. A run that has its permits and no place waits for its branches. */
    void pauseParents(Instant now, Out out) {
        if (!context.hasPausedRules()) {
            return;
        }
        for (var pass : table.all()) {
            if (turns.find(pass.run()) == null) {
                passes.waitsForPausedBranches(pass, now, out);
                out.boundary();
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
        if (run.timerAt() instanceof Instant at) {
            out.effect(new Effect.Timer(new Due(at, run.id(), null)));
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
        pastRate.remove(loaded.run.id());
        batches.left(loaded, now, out);
        if (resting != Status.EXECUTING) {
            passes.left(loaded.run, resting, now, out);
        } else if (table.of(loaded.run.id()) instanceof Pass pass) {
            passes.waitsForPausedBranches(pass, now, out);
        }
        if (!loaded.run.state().ended()) {
            passes.tellParent(loaded, now, out);
        }
        forget(loaded.run.id(), out);
    }

    /** Takes its place from a run that is not in memory. */
    void forget(String run, Out out) {
        if (turns.find(run) instanceof Place place) {
            queue.move(place, Stage.KEPT);
            handOn(place, out);
            turns.remove(place);
        }
    }

    private void handOn(Place place, Out out) {
        var next = turns.giveUpTurn(place);
        if (next == null) {
            return;
        }
        if (loadedRuns.get(next.run) instanceof LoadedRun loaded) {
            start(loaded, out);
        } else if (next.stage == Stage.STORED) {
            queue.store(next);
        }
        // Runs go to new gates one at a time.
        if (place.lane.queued > 0
                && !(context.model().rule(place.lane.rule.name) instanceof RuleModel rule
                        && rule.flow().hasGates())) {
            queue.readAhead(place, out);
        }
    }

    /** Keeps the turn or place of a run that leaves memory for a while. */
    private void keep(String run) {
        if (turns.find(run) instanceof Place place) {
            queue.move(place, Stage.KEPT);
            place.isPastGates = true;
        }
    }

    private void unload(LoadedRun loaded, Instant now, Out out) {
        coordinator.abandon(loaded.run.id(), now, out);
        behindCommit.remove(loaded.run.id());
        loadedRuns.remove(loaded.run.id());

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
            keep(next.id());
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
        var next = loaded.run.starting(1, loaded.run.fingerprint()).withError(error);
        moved(
                loaded,
                turns.find(id) == null || loaded.run.lacksTurn() ? next.until(RunState.RUNNING, now) : next,
                null,
                out);
        blocked.remove(id);
        var pass = table.of(id);
        if (isLoaded(id) || isQueued(id)) {
            unload(loaded, now, out);
            keep(id);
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

    /** Restores, after a crash, the place of a run that stays in the store. */
    void restore(ListedRun run, @Nullable RuleModel rule) {
        // If only its own release has the rule, its options are unknown, and keeping the order is the safe choice.
        if (run.state() == RunState.RUNNING || run.state() == RunState.BLOCKED) {
            var place = join(
                    run.id(),
                    run.rule(),
                    run.subject(),
                    !run.isRow() && (rule == null || !rule.options().parallel()));
            place.start = run.state() == RunState.RUNNING ? Start.INTERRUPTED : null;
            place.isPastGates = table.has(run.id());
            place.due = run.startedAt();
            place.began = run.startedAt();
            queue.store(place);
        } else if (run.state() == RunState.RETRYING
                && !run.isRow()
                && !table.has(run.id())
                && (rule == null || rule.options().inOrder())) {
            join(run.id(), run.rule(), run.subject(), true).isPastGates = true;
        }
    }
}
