package kontor.kernel.shard;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Gates;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.message.Message;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.model.Model;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.children.EachSteps;
import kontor.kernel.shard.children.OpenPages;
import kontor.kernel.shard.children.PageVisits;
import kontor.kernel.shard.children.UnwantedCommands;
import kontor.kernel.shard.core.DueWork;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ResumeRates;
import kontor.kernel.shard.core.RunWaiters;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.shard.entities.Coordinator;
import kontor.kernel.shard.entities.Participants;
import kontor.kernel.shard.gates.AdmittedRuns;
import kontor.kernel.shard.gates.Askers;
import kontor.kernel.shard.gates.Batches;
import kontor.kernel.shard.gates.Debounces;
import kontor.kernel.shard.gates.Notices;
import kontor.kernel.shard.gates.PassTable;
import kontor.kernel.shard.gates.Passes;
import kontor.kernel.shard.lifecycle.Attempts;
import kontor.kernel.shard.lifecycle.BatchMembers;
import kontor.kernel.shard.lifecycle.JointUndoRuns;
import kontor.kernel.shard.lifecycle.Operations;
import kontor.kernel.shard.lifecycle.RunCompletion;
import kontor.kernel.shard.lifecycle.SuspendedRuns;
import kontor.kernel.shard.lifecycle.UnusedBranches;
import kontor.kernel.shard.messages.CancellableRuns;
import kontor.kernel.shard.messages.DelayedMessages;
import kontor.kernel.shard.messages.Inbox;
import kontor.kernel.shard.messages.Ticks;
import kontor.kernel.shard.scheduling.Dispatcher;
import kontor.kernel.shard.scheduling.EventPlaces;
import kontor.kernel.shard.scheduling.LoadedRuns;
import kontor.kernel.shard.scheduling.RecoveredEvents;
import kontor.kernel.shard.scheduling.RecoveryOrder;
import kontor.kernel.shard.scheduling.RunMemory;
import kontor.kernel.shard.scheduling.RunQueue;
import kontor.kernel.shard.scheduling.Runs;
import kontor.kernel.shard.scheduling.TurnOrder;
import kontor.kernel.shard.scheduling.Turns;
import kontor.kernel.shard.scheduling.WaitingRows;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A shard as a state machine: deterministic, single-threaded, without clock or I/O. Its state changes at once, and the
 * {@link ShardDriver} makes its decisions durable. If that fails, the machine is discarded, and another one is built
 * from the store.
 *
 * <p>The constructor builds the parts in the order in which to read them: each calls only earlier ones. A part reaches a
 * later one as it would on another shard, by an envelope through the {@link Outbox}.
 */
public final class ShardMachine {
    private final ShardContext context;
    private final RunMemory memory;
    // Apart, so that a flood of timers does not hold up the runs whose message or answer has come.
    private final DueWork timers;
    private final DueWork answers;
    private final Turns turns;
    private final RunQueue queue;
    private final PendingReads reads;
    private final RunWaiters waiters;
    private final OpenPages pages;
    private final Outbox outbox;
    private final DelayedMessages delayed;
    private final Participants participants;
    private final Coordinator coordinator;
    private final Gates gates;
    private final PassTable table;
    private final Debounces debounces;
    private final Notices notices;
    private final Passes passes;
    private final EachSteps each;
    private final PageVisits visits;
    private final EventPlaces events;
    private final CancellableRuns cancellable;
    private final UnwantedCommands commands;
    private final TurnOrder order;
    private final LoadedRuns loadedRuns;
    private final Dispatcher dispatcher;
    private final WaitingRows rows;
    private final Runs runs;
    private final Inbox inbox;
    private final Ticks ticks;
    private final RunCompletion completion;
    private final Attempts attempts;
    private final UnusedBranches unused;
    private final SuspendedRuns suspended;
    private final JointUndoRuns jointUndo;
    private final Operations operations;
    private final BatchMembers members;

    /**
     * Creates a machine from its snapshot.
     *
     * @param settings the shard's number and limits
     * @param model the node's model of its businesses
     * @param snapshot the shard's stored state
     * @param jitter numbers from 0 to 1 that spread retries
     */
    public ShardMachine(Settings settings, Model model, ShardSnapshot snapshot, DoubleSupplier jitter) {
        this(settings, model, snapshot, jitter, new LogicalClock());
    }

    /** Creates a machine that stamps messages by the clock that all shards of its node share. */
    public ShardMachine(
            Settings settings, Model model, ShardSnapshot snapshot, DoubleSupplier jitter, LogicalClock clock) {
        this(settings, model, snapshot, jitter, clock, Guard.INLINE);
    }

    /** Creates a machine that calls the functions of its rules under a guard. */
    public ShardMachine(
            Settings settings,
            Model model,
            ShardSnapshot snapshot,
            DoubleSupplier jitter,
            LogicalClock clock,
            Guard guard) {
        this(settings, model, snapshot, jitter, clock, guard, RunMemory.ofHeap(Long.MAX_VALUE), settings.maxRuns());
    }

    /** Creates a machine that shares its node's memory, and refuses a subject that has {@code maxWaiting} runs of one rule waiting. */
    @ApiStatus.Internal
    public ShardMachine(
            Settings settings,
            Model model,
            ShardSnapshot snapshot,
            DoubleSupplier jitter,
            LogicalClock clock,
            Guard guard,
            RunMemory memory,
            int maxWaiting) {
        this.memory = memory;
        context = new ShardContext(settings.shard(), settings.shards(), model, jitter, clock, guard);
        timers = new DueWork(settings.wakeWindow());
        answers = new DueWork(settings.wakeWindow());
        reads = new PendingReads(answers);
        turns = new Turns(memory);
        queue = new RunQueue(context, reads, turns, settings.maxRuns(), maxWaiting, settings.wakeWindow());
        waiters = new RunWaiters(context);
        pages = new OpenPages();
        outbox = new Outbox(context, this::receive, snapshot);

        delayed = new DelayedMessages(settings.shard(), outbox, reads, timers);
        participants = new Participants(context, outbox);
        coordinator = new Coordinator(context, outbox);
        var admitted = new AdmittedRuns(reads);
        var askers = new Askers();
        gates = new Gates();
        table = new PassTable(context, outbox, gates, admitted, askers);
        debounces = new Debounces(context, outbox, table);
        notices = new Notices(reads);
        passes = new Passes(context, outbox, reads, gates, admitted, askers, table, debounces, notices);
        var batches = new Batches(outbox, reads, waiters, table);

        each = new EachSteps(context, outbox, reads, settings.pageSize(), settings.pagesInFlight(), snapshot);
        visits = new PageVisits(context, outbox, reads, each);
        commands = new UnwantedCommands(context, outbox, reads);
        events = new EventPlaces(context, turns, reads);
        order = new TurnOrder(context, turns, queue, table, passes, events);
        loadedRuns = new LoadedRuns(reads, waiters);
        dispatcher = new Dispatcher(
                context, timers, answers, turns, queue, order, events, reads, table, passes, coordinator, loadedRuns);
        rows = new WaitingRows(outbox, pages, turns, table);
        runs = new Runs(
                context, turns, order, queue, reads, table, passes, batches, coordinator, loadedRuns, dispatcher, rows);
        cancellable = new CancellableRuns(context, outbox, order, dispatcher, reads);
        inbox = new Inbox(context, waiters, pages, runs, participants, queue, events, cancellable);
        ticks = new Ticks(context, inbox, reads, each, snapshot);
        completion = new RunCompletion(
                context, outbox, reads, pages, rows, batches, runs, ticks, visits, cancellable, commands);
        attempts =
                new Attempts(context, outbox, reads, table, passes, each, runs, completion, coordinator, visits, inbox);
        unused = new UnusedBranches(context, outbox, notices, completion);
        suspended = new SuspendedRuns(
                context, reads, table, passes, batches, each, order, dispatcher, runs, completion, unused);
        jointUndo = new JointUndoRuns(context, outbox, visits, runs, completion, suspended);
        operations = new Operations(context, reads, batches, runs, completion, suspended);
        members = new BatchMembers(
                context, outbox, table, notices, batches, runs, suspended, operations, unused, jointUndo);
    }

    /**
     * The shard's number and limits.
     *
     * @param shard the shard
     * @param shards how many there are
     * @param maxRuns past this many runs in memory, messages from outside are refused
     * @param pageSize how many rows of an {@code each} go together
     * @param pagesInFlight how many pages of one {@code each} are under way at most
     * @param wakeWindow how many runs of a flood that is due execute at a time
     */
    public record Settings(int shard, int shards, int maxRuns, int pageSize, int pagesInFlight, int wakeWindow) {
        /** The number of woken runs that execute in all shards together: enough to fill the store's batches. */
        private static final int WOKEN = 512;
        /** Creates settings with the shard's share of the woken runs. */
        public Settings(int shard, int shards, int maxRuns, int pageSize, int pagesInFlight) {
            this(shard, shards, maxRuns, pageSize, pagesInFlight, Math.max(2, WOKEN / shards));
        }
    }

    /** Lets a copy of a store give each new run the id and the start of the run that has really happened. Internal. */
    public void nameRuns(BiFunction<RunRecord, Message, RunRecord> naming) {
        context.nameRuns(naming);
    }

    /** Lets the shard ask whether its cluster has a node of version 0.4.0 or earlier. */
    @ApiStatus.Internal
    public void watchVersions(BooleanSupplier hasNodeWithoutEditions) {
        context.watchVersions(hasNodeWithoutEditions);
    }

    /** Returns the horizon with which to read a snapshot. It reaches the retry of every run that keeps its turn. */
    @ApiStatus.Internal
    public static Instant reach(Instant now, Instant horizon) {
        var least = now.plus(RunCompletion.MAX_IN_ORDER_PAUSE);
        return horizon.isAfter(least) ? horizon : least;
    }

    /** Resumes the work that was under way when the snapshot was taken. */
    public void recover(ShardSnapshot snapshot, Instant now, Out out) {
        context.at(now);
        participants.recover(snapshot.flow(), now, out);
        coordinator.recover(snapshot.flow(), now, out);
        passes.recover(snapshot.flow(), now, out);
        order.restoreParents(snapshot.flow(), out);
        order.restoreAtGates(now);
        visits.recover(snapshot.flow(), out);
        commands.recover(snapshot.flow(), out);
        cancellable.recover(snapshot.flow(), now, out);
        // Pages first: one of their runs may end while it is recovered.
        snapshot.pages().forEach(page -> pages.open(page.message(), page.open(), page.completed(), page.failed()));
        snapshot.waiting().forEach(waiting -> context.clock().observe(waiting.since()));
        var timeouts = recoverRuns(snapshot, now, out);
        snapshot.sleepers().forEach(due -> out.effect(new Effect.Timer(due)));
        snapshot.pending().forEach(message -> inbox.recover(message, now, out));
        snapshot.delayed().forEach(message -> outbox.recoverDelayed(message, out));
        outbox.resend(out);
        each.recover(snapshot.each(), Moment.of(now), out);
        rows.recover(now, out);
        snapshot.each().forEach(open -> childrenMayRest(open.run(), open.step(), out));
        runs.pauseParents(now, out);

        snapshot.waiting().forEach(waiting -> recover(waiting, timeouts.get(waiting.run()), out));
        ticks.recover(now, out);
        beginDue(now, out);
    }

    /** Returns the times of the runs' timers. */
    private Map<String, Instant> recoverRuns(ShardSnapshot snapshot, Instant now, Out out) {
        var timeouts = new HashMap<String, Instant>();
        var read = new HashMap<String, ActiveRun>();
        snapshot.active().forEach(active -> read.put(active.run().id(), active));
        var all = Stream.concat(
                        snapshot.active().stream().map(active -> ListedRun.of(active.run())),
                        snapshot.listed().stream())
                .toList();
        var places = new RecoveredEvents(order, turns, events);
        places.begin(snapshot.flow(), all, out);
        RecoveryOrder.visit(all, order::keyOf, run -> order.isTurnTaken(run.rule(), run.subject()), run -> {
            cancellable.placeBefore(run, out);
            if (!places.reach(run)) {
                return;
            }
            if (read.get(run.id()) instanceof ActiveRun active && !reads.isNewerThanSnapshot(run.id())) {
                context.clock().observe(active.message().accepted());
                suspended.recover(active, now, out);
                out.boundary();
            } else {
                context.clock().observe(run.startedAt());
                suspended.recover(run, out);
            }
            if (run.wakeAt() != null) {
                timeouts.put(run.id(), run.wakeAt());
            }
        });
        places.end();
        cancellable.placeRest();
        reads.recovered();
        return timeouts;
    }

    // The search follows the write of the address, so it finds the messages that could not find the wait before.
    private static void recover(Waiting wait, @Nullable Instant until, Out out) {
        if (wait.address() == null) {
            var address = WaitAddress.of(wait.type(), wait.equals());
            out.event(new ShardEvent.WaitFiled(wait.run(), wait.step(), address, WriteSizes.waitFor(wait.equals())));
            out.boundary();
        }
        out.effect(new Effect.Search(wait, until));
    }

    /** The release whose rules it starts. */
    public Model model() {
        return context.model();
    }

    /** Switches to another release. */
    public void deploy(Model next, Instant now, Out out) {
        context.at(now);
        context.deploy(next);
        passes.review(now, out);
        ticks.deploy(now, out);
        runs.unblock();
        beginDue(now, out);
    }

    /** Holds the rules, timers and ticks: runs are accepted, and none begins an attempt. It may precede the recovery. */
    public void pause() {
        context.pauses().setNodePaused(true);
    }

    boolean isPaused() {
        return context.pauses().isNodePaused();
    }

    /** Ends a pause. For timers and ticks it was like a time in which the shard was down. */
    void resume(Instant now, Out out) {
        context.at(now);
        context.pauses().setNodePaused(false);
        timers.addDeferred();
        answers.addDeferred();
        ticks.recover(now, out);
        beginDue(now, out);
    }

    /** Takes the pauses of single rules before the recovery. */
    @ApiStatus.Internal
    public void startWith(KnownPauses pauses, ResumeRates rates) {
        context.pauses().follow(pauses, rates);
    }

    /** Follows a change of those pauses. */
    void follow(KnownPauses known, ResumeRates rates, Instant now, Out out) {
        context.at(now);
        var knownBefore = context.pauses().follow(known, rates);
        var before = knownBefore.rules();
        var pauses = known.rules();
        if ((knownBefore.isStale() && !known.isStale())
                || !before.cancellations().equals(pauses.cancellations())) {
            answers.addDeferred();
        }
        if (!before.byRule().equals(pauses.byRule())) {
            pauses.paused().stream()
                    .filter(rule -> !before.paused().contains(rule))
                    .forEach(runs::pause);
            runs.pauseParents(now, out);
            if (!pauses.paused().containsAll(before.paused())) {
                answers.addDeferred();
            }
        }
    }

    /** Handles a command, and adds the decisions to {@code out}. */
    public void handle(ShardCommand command, Instant now, Out out) {
        context.at(now);
        switch (command) {
            case ShardCommand.Submit submit -> inbox.submit(submit, now, out);
            case ShardCommand.Watch(var run, var waiter) -> watch(run, waiter, out);
            case ShardCommand.StopWaiting(var waiter) -> waiters.stop(waiter, out);
            case ShardCommand.Deliver(var from, var envelopes) -> outbox.deliver(from, envelopes, now, out);
            case ShardCommand.Acknowledged(var by, var sequence) -> outbox.acknowledged(by, sequence, out);
            case ShardCommand.Nudge _ -> nudge(now, out);
            case ShardCommand.Append(var stored) -> out.entity(stored);
            case ShardCommand.Sync(var waiter) -> out.effect(new Effect.Synced(waiter));
            case ShardCommand.Caused(var messages) -> messages.forEach(message -> inbox.dispatch(message, now, out));
            case ShardCommand.Record(var run, var token, var progress) ->
                attempts.record(run, token, progress, now, out);
            case ShardCommand.Saved saved -> attempts.saved(saved, out);
            case ShardCommand.Transact transact -> attempts.transact(transact, now, out);
            case ShardCommand.Reserved(var reservation) -> participants.reserved(reservation, now, out);
            case ShardCommand.Extended(var reservation) -> participants.extended(reservation, now, out);
            case ShardCommand.Applied(var reservation) -> participants.applied(reservation, now, out);
            case ShardCommand.Suspend(var run, var token, var progress, var reason) -> {
                attempts.suspend(run, token, progress, reason, now, out);
                ticks.mayRest(run, out);
            }
            case ShardCommand.Finish(var run, var token, var progress, var end) ->
                attempts.finish(run, token, progress, end, now, out);
            case ShardCommand.Cancelled(var run, var token, var progress) ->
                attempts.cancelled(run, token, progress, now, out);
            case ShardCommand.Woken(var due) -> woken(due);
            case ShardCommand.Loaded(var run) -> loaded(run, now, out);
            case ShardCommand.NotLoaded(var run, var missing) -> notLoaded(run, missing, now, out);
            case ShardCommand.DelayedRead(var key, var message) -> delayed.read(key, message, now, out);
            case ShardCommand.RunsOfPage(var key, var ids)
            when key.startsWith(UnwantedCommands.KEY) -> commands.read(key, ids, now, out);
            case ShardCommand.RunsOfPage(var key, var ids) -> visits.read(key, ids, Moment.of(now), out);
            case ShardCommand.PageRead(var parent, var step, var ids) -> {
                each.read(parent, step, ids, Moment.of(now), out);
                ticks.mayRest(parent.run().id(), out);
            }
            case ShardCommand.PageRefused(var run, var step, var refusal) ->
                each.refused(run, step, refusal, Moment.of(now), out);
            case ShardCommand.Matched(var run, var step, var message) -> {
                events.matched(run, message);
                attempts.matched(run, step, message, now, out);
            }
            case ShardCommand.WaitsFound(var asked, var waits) -> events.found(asked, waits, out);
            case ShardCommand.Operate(var run, var operation, var by, var waiter) ->
                handle(new ShardCommand.OperateRun(run.run().id(), operation, by, waiter), now, out);
            case ShardCommand.OperateRun(var run, var operation, var by, var effects, var waiter) ->
                operations.operate(run, new OperationRecord(operation, by, now).confirming(effects), waiter, now, out);
            case ShardCommand.GatesDue _ -> passes.timerFired();
            case ShardCommand.Backfill backfill -> ticks.backfill(backfill, now, out);
            case ShardCommand.TickDue(var rule) -> ticks.due(rule, now, out);
            case ShardCommand.TickFound(var asked, var found) -> ticks.found(asked, found, now, out);
            case ShardCommand.TickNow(var rule, var by, var waiter) -> inbox.tickNow(rule, by, waiter, now, out);
            case ShardCommand.Pause(var rule, var paused, var by, var waiter) ->
                ticks.pause(rule, new ScheduleChange(paused, by, now), waiter, now, out);
        }
        beginDue(now, out);
    }

    private void nudge(Instant now, Out out) {
        inbox.nudge();
        participants.nudge(now, out);
        outbox.nudge(out);
        reads.retry(out);
        timers.nudge();
        answers.nudge();
        queue.nudge();
        ticks.nudge(now, out);
    }

    private void watch(String run, Object waiter, Out out) {
        waiters.watch(run, waiter);
        if (!runs.isLoaded(run)) {
            reads.request(run, out);
        }
    }

    private void woken(Due due) {
        if (due.message() == null || outbox.isNewlyDue(due.message())) {
            timers.add(due);
        }
    }

    private void beginDue(Instant now, Out out) {
        out.boundary();
        inbox.dispatchReleased(now, out);
        dispatcher.continueCommitted(out);
        passes.proceed(now, out);
        begin(timers, now, out);
        begin(answers, now, out);
        // A delayed message may have queued its runs.
        passes.proceed(now, out);
        dispatcher.continueAfterEvents(out);
        queue.proceed(out);
    }

    private void begin(DueWork work, Instant now, Out out) {
        for (var due = work.next(this::load); due != null; due = work.next(this::load)) {
            if (due.message() != null && context.pauses().isNodePaused()) {
                work.defer(due);
            } else if (due.message() instanceof Message message) {
                if (work.isFlood() && message.cause() != null && message.cause().rule() instanceof String rule) {
                    queue.noteFlood(rule);
                }
                delayed.send(due.at(), message, now, out);
            } else if (due.run() instanceof String run) {
                if (runs.isLoaded(run)) {
                    work.finished(run);
                } else {
                    reads.request(run, out);
                }
            }
        }
    }

    private int load() {
        return memory.woken().isFull() ? Integer.MAX_VALUE : outbox.size();
    }

    private void endRead(String run) {
        timers.finished(run);
        answers.finished(run);
    }

    /** Handles a run that has been read. */
    private void loaded(@Nullable ActiveRun active, Instant now, Out out) {
        if (active == null) {
            return;
        }
        var run = active.run().id();
        context.clock().observe(active.message().accepted());
        if (!reads.isCurrent(run, out)) {
            if (operations.applyIfLoaded(run, now, out)) {
                endRead(run);
            }
            return;
        }
        if (active.run().state().ended()) {
            waiters.ended(run, out);
        }
        if (Batches.follows(active)) {
            // A recovery cannot see that without the run's steps.
            dispatcher.forget(run, out);
        }
        events.read(active);
        if (members.loaded(run, active, now, out) || jointUndo.loaded(run, active, Moment.of(now), out)) {
            visits.changed(run, out);
            operations.readAgain(run, now, out);
        } else if (!operations.loaded(active, now, out)) {
            suspended.wake(active, now, out);
        }
        ticks.loaded(active, Moment.of(now), out);
        events.loaded(run, active);
        dispatcher.reviewReservation(run, out);
        runs.readAgain(run, out);
        endRead(run);
    }

    /** Handles a read that found no run, or that failed. */
    private void notLoaded(String run, boolean missing, Instant now, Out out) {
        if (!missing) {
            reads.failed(run);
            operations.refuse(
                    run,
                    new KontorException(
                            Code.NODE_UNAVAILABLE,
                            "the run '" + run + "' cannot be read from the store now; try again in a moment"),
                    out);
        } else if (reads.isCurrent(run, out)) {
            operations.refuse(run, noRun(run), out);
            members.loaded(run, null, now, out);
            jointUndo.loaded(run, null, Moment.of(now), out);
            waiters.ended(run, out);
            events.loaded(run, null);
            dispatcher.reviewReservation(run, out);
            if (runs.isQueued(run)) {
                dispatcher.forget(run, out);
            }
            endRead(run);
        }
    }

    private void receive(Envelope envelope, Moment now, Out out) {
        switch (envelope) {
            case Envelope.Sent(var message, var stamp) -> inbox.accept(message, stamp, now, out);
            case Envelope.Reply(var run, var step, var outcome) ->
                attempts.replied(run, step, outcome, now.date(), out);
            case Envelope.Flow(var signal) -> signal(signal, now.clock(), out);
            case Envelope.Transaction(var signal) -> signal(signal, now.clock(), out);
            case Envelope.PageDone done when !each.isOpen(done.run(), done.step()) -> unused.late(done, now, out);
            case Envelope.PageDone done -> {
                each.done(done, now, out);
                childrenMayRest(done.run(), done.step(), out);
            }
            case Envelope.PageCancelled page -> completion.cancelPage(page, now, out);
        }
    }

    private void childrenMayRest(String parent, int step, Out out) {
        ticks.mayRest(parent, out);
        if (each.onlyWaits(parent, step) && runs.keepsTurnForBranches(parent)) {
            dispatcher.forget(parent, out);
        }
    }

    private void signal(TransactionSignal signal, Instant now, Out out) {
        switch (signal) {
            case TransactionSignal.Commit commit -> participants.commit(commit, now, out);
            case TransactionSignal.Release(var transaction) -> participants.release(transaction, out);
            case TransactionSignal.Applied applied -> coordinator.applied(applied, now, out);
            case TransactionSignal.Inquire inquiry -> coordinator.inquire(inquiry, now, out);
        }
    }

    private void signal(GateSignal signal, Instant now, Out out) {
        switch (signal) {
            case GateSignal.Enter(var request) -> gates.enter(request, now, table.host(now, out));
            case GateSignal.Leave leave -> gates.leave(leave, now, table.host(now, out));
            case GateSignal.Admit admit -> passes.admit(admit, now, out);
            case GateSignal.Absorb absorb -> passes.absorb(absorb, out);
            case GateSignal.Requeue(var run) -> passes.requeue(run, now, out);
            case GateSignal.Supersede supersede -> debounces.supersede(supersede, now, out);
            case GateSignal.Settle settle -> debounces.settle(settle, now, out);
            case GateSignal.Cancel(var run, var operation, var mayHaveEnded)
            when !mayHaveEnded || runs.isLoaded(run) -> completion.cancelOpen(run, operation, Moment.of(now), out);
            case GateSignal.CancelCommand command -> commands.arrived(command, out);
            case GateSignal.InBatch forRun -> notices.add(forRun, out);
            case GateSignal.Visit visit -> visits.arrived(visit, out);
            case GateSignal.Visited(var visit) -> visits.visited(visit, Moment.of(now), out);
            case GateSignal.Yield(var run, var step, var page)
            when page != null -> {
                each.waits(run, step, page, Moment.of(now), out);
                childrenMayRest(run, step, out);
            }
            case GateSignal.Yield(var run, var step, var _) -> attempts.giveWay(run, step, now, out);
        }
    }

    /** Adds the deferred events to a record that is written anyway. */
    public void addDeferred(Out out) {
        outbox.addDeferred(out);
    }

    /** @deprecated Use {@link #addDeferred}. */
    @Deprecated
    public void addPutOff(Out out) {
        addDeferred(out);
    }

    /** Whether a run executes or is about to, or an entity is about to write for one. */
    boolean hasActiveRuns() {
        return loadedRuns.executing() > 0 || reads.anyStarting() || participants.isApplying();
    }

    /** Whether a run of the shard is in a transaction. */
    boolean isTransacting() {
        return coordinator.isBusy();
    }

    boolean hasPendingOperations() {
        return operations.anyPending();
    }

    /** Returns the refusals that these messages would get now. It looks only at their types and subjects. */
    @ApiStatus.Internal
    public List<Effect.Result> refusals(List<Message> messages) {
        return List.copyOf(inbox.refusals(messages, false).values());
    }

    /** Gives the shard's memory back to the node. */
    void close() {
        turns.close();
    }

    /** How many entities are reserved by transactions. */
    @ApiStatus.Internal
    public int reservations() {
        return participants.size();
    }

    /** How many runs are in memory. */
    public int liveRuns() {
        return loadedRuns.size();
    }

    /** How many envelopes wait for other shards. */
    public int outgoing() {
        return outbox.size();
    }

    /** Returns the states of this shard's schedules. */
    public List<ShardSnapshot.ScheduleState> schedules() {
        return ticks.states();
    }

    /** Whether a run is in memory; for tests. */
    public boolean isLive(String run) {
        return runs.isLoaded(run);
    }

    /** How many runs and delayed messages are due and wait in the store. */
    public int backlog() {
        return timers.size() + answers.size() + turns.queued();
    }

    /** How many of the shard's runs flow control holds back, by rule. */
    public Map<String, Long> queued() {
        return table.queued();
    }

    /** Returns the {@linkplain #queued() queued runs} together with the queues at the gates that the shard owns. */
    public FlowFigures flowFigures() {
        return table.figures();
    }

    /** Where one of the shard's runs waits, and why. */
    public FlowFigures.Place placeOf(String run) {
        return dispatcher.placeOf(run);
    }

    /** The same for the runs at a gate that the shard owns. */
    @ApiStatus.Internal
    public FlowFigures.Place placeAt(GateId gate) {
        return new FlowFigures.Place(gate, gates.holdAt(gate));
    }

    /** Reports each transition of a run, with the phase before it; for tests. */
    void observe(BiConsumer<RunPhase, Transition> observer) {
        context.observe(observer);
    }

    /** Whether some work continues only with a {@link ShardCommand.Nudge}. */
    public boolean needsNudge() {
        return outbox.size() > 0
                || timers.size() + answers.size() > 0
                || queue.needsNudge()
                || events.needsNudge()
                || reads.anyFailed()
                || passes.needsNudge()
                || participants.size() > 0;
    }

    /** Returns the error for a run that does not exist. */
    public static KontorException noRun(String run) {
        return new KontorException(Code.NOT_FOUND, "there is no run '" + run + "'; GET /runs lists them");
    }
}
