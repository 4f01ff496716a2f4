package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A shard as a state machine: deterministic, single-threaded, without clock or I/O. Its state changes at once, and the
 * {@link ShardDriver} makes its decisions durable. If that fails, the machine is discarded, and another one is built
 * from the store.
 */
public final class ShardMachine {
    private final Inbox inbox;
    private final Outbox outbox;
    private final Runs runs;
    private final EachSteps each;
    private final Ticks ticks;
    private final RunWaiters waiters;
    private final Backlog backlog;
    private final LogicalClock clock;
    private Model model;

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
        this.clock = clock;
        this.model = model;
        backlog = new Backlog(settings.wakeWindow());
        waiters = new RunWaiters(this::model);
        outbox = new Outbox(settings, snapshot, clock);
        ticks = new Ticks(settings, model, snapshot);
        runs = new Runs(settings, this::model, outbox, waiters, ticks, backlog, jitter, guard);
        inbox = new Inbox(settings, this::model, runs, waiters, jitter, clock);
        each = new EachSteps(settings, outbox, runs, snapshot);
        runs.connect(each);
        ticks.connect(inbox);
        outbox.connect(arrival -> receive(arrival.envelope(), arrival.now(), arrival.out()));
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

    /** Resumes the work that was under way when the snapshot was taken. */
    public void recover(ShardSnapshot snapshot, Instant now, Out out) {
        runs.passes().at(now);
        runs.passes().recover(snapshot.flow(), out);
        // Pages first: one of their runs may end while it is recovered.
        snapshot.pages().forEach(page -> runs.openPage(page.message(), page.open(), page.completed(), page.failed()));
        snapshot.waiting().forEach(waiting -> clock.observe(waiting.since()));
        for (var run : snapshot.active()) {
            clock.observe(run.message().accepted());
            runs.suspended().recover(run, now, out);
            out.boundary();
        }
        snapshot.sleepers().forEach(due -> out.effect(new Effect.Timer(due)));
        snapshot.pending().forEach(message -> inbox.recover(message, now, out));
        snapshot.delayed().forEach(delayed -> outbox.recoverDelayed(delayed, out));
        outbox.resend(out);
        each.recover(snapshot.each(), now, out);
        snapshot.waiting().forEach(waiting -> recover(waiting, out));
        ticks.recover(now, out);
        beginDue(now, out);
    }

    // The search follows the write of the address, so it finds the messages that could not find the wait before.
    private static void recover(Waiting wait, Out out) {
        if (wait.address() == null) {
            var address = WaitAddress.of(wait.type(), wait.equals());
            out.event(new ShardEvent.WaitFiled(wait.run(), wait.step(), address, WriteSizes.waitFor(wait.equals())));
            out.boundary();
        }
        out.effect(new Effect.Search(wait));
    }

    /** The release whose rules it starts. */
    public Model model() {
        return model;
    }

    /** Switches to another release. */
    public void deploy(Model next, Instant now, Out out) {
        model = next;
        runs.passes().at(now);
        runs.passes().review(out);
        ticks.deploy(next, now, out);
        runs.suspended().unblock();
        beginDue(now, out);
    }

    /** Handles a command, and adds the decisions to {@code out}. */
    public void handle(ShardCommand command, Instant now, Out out) {
        runs.passes().at(now);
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
            case ShardCommand.Record(var run, var token, var progress) -> runs.record(run, token, progress, now, out);
            case ShardCommand.Suspend(var run, var token, var progress, var reason) ->
                runs.suspend(run, token, progress, reason, now, out);
            case ShardCommand.Finish(var run, var token, var progress, var end) ->
                runs.finish(run, token, progress, end, now, out);
            case ShardCommand.Cancelled(var run, var token, var progress) ->
                runs.cancelled(run, token, progress, now, out);
            case ShardCommand.Woken(var due) -> woken(due);
            case ShardCommand.Loaded(var run) -> loaded(run, now, out);
            case ShardCommand.NotLoaded(var run, var missing) ->
                runs.suspended().notLoaded(run, missing, out);
            case ShardCommand.PageRead(var parent, var step, var ids) -> each.read(parent, step, ids, now, out);
            case ShardCommand.PageRefused(var run, var step, var refusal) -> each.refused(run, step, refusal, now, out);
            case ShardCommand.Matched(var run, var step, var message) -> runs.matched(run, step, message, now, out);
            case ShardCommand.Operate(var run, var operation, var by, var waiter) ->
                handle(new ShardCommand.OperateRun(run.run().id(), operation, by, waiter), now, out);
            case ShardCommand.OperateRun(var run, var operation, var by, var waiter) ->
                runs.suspended().operations().operate(run, new OperationRecord(operation, by, now), waiter, out);
            case ShardCommand.TickDue(var rule)
            when rule.equals(Passes.TIMER) -> runs.passes().timerFired();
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
        outbox.nudge(out);
        runs.suspended().reads().retry(out);
        backlog.nudge();
        ticks.nudge(now, out);
    }

    private void watch(String run, Object waiter, Out out) {
        waiters.watch(run, waiter);
        if (!runs.isLoaded(run)) {
            runs.suspended().load(run, out);
        }
    }

    private void woken(Due due) {
        if (due.message() == null || outbox.isNewlyDue(due.message())) {
            backlog.add(due);
        }
    }

    private void beginDue(Instant now, Out out) {
        out.boundary();
        runs.passes().proceed(out);
        for (var due = backlog.next(this::load); due != null; due = backlog.next(this::load)) {
            if (due.message() != null) {
                outbox.undelay(due.message(), now, out);
                out.boundary();
            } else if (due.run() != null && !runs.isLoaded(due.run())) {
                runs.suspended().load(due.run(), out);
            }
        }
        // A delayed message may have queued its runs.
        runs.passes().proceed(out);
    }

    private int load() {
        return runs.executing() + outbox.size();
    }

    private void loaded(@Nullable ActiveRun run, Instant now, Out out) {
        if (run != null) {
            clock.observe(run.message().accepted());
            runs.suspended().loaded(run, now, out);
        }
    }

    private void receive(Envelope envelope, Instant now, Out out) {
        switch (envelope) {
            case Envelope.Sent(var message, var stamp) -> inbox.accept(message, stamp, now, out);
            case Envelope.Reply(var run, var step, var outcome) -> runs.replied(run, step, outcome, now, out);
            case Envelope.Flow(var signal) -> runs.passes().receive(signal, out);
            case Envelope.PageDone done -> each.done(done, now, out);
            case Envelope.PageCancelled page -> runs.cancelPage(page, now, out);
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

    boolean hasExecutingRuns() {
        return runs.executing() > 0;
    }

    /** How many runs are in memory. */
    public int liveRuns() {
        return runs.size();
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

    /** How many runs and delayed messages are due and have not begun. */
    public int backlog() {
        return backlog.size();
    }

    /** How many of the shard's runs flow control holds back, by rule. */
    public Map<String, Long> queued() {
        return runs.passes().queued();
    }

    /** Returns the {@linkplain #queued() queued runs} together with the queues at the gates that the shard owns. */
    public FlowFigures flowFigures() {
        return runs.passes().figures();
    }

    /** The gate at which one of the shard's runs waits. */
    public FlowFigures.Place placeOf(String run) {
        return runs.passes().place(run);
    }

    /** Whether some work continues only with a {@link ShardCommand.Nudge}. */
    public boolean needsNudge() {
        return outbox.size() > 0
                || backlog.size() > 0
                || runs.suspended().reads().anyFailed()
                || runs.passes().needsNudge();
    }

    /** Returns the error for a run that does not exist. */
    public static KontorException noRun(String run) {
        return new KontorException(Code.NOT_FOUND, "there is no run '" + run + "'; GET /runs lists them");
    }
}
