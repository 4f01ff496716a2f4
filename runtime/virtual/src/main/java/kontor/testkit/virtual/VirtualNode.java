package kontor.testkit.virtual;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import kontor.kernel.backend.CleanUp;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.SameContent;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunSelection;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.virtual.Chance.Passage;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A whole node in one thread of control, in virtual time: the kernel's own machines over a store, with relays, timers, ticks,
 * waits and run bodies, all driven one thing at a time. Nothing waits in real time, and the same chance gives the same execution.
 */
public final class VirtualNode {
    private static final int MAX_STEPS = 10_000_000;
    private static final int CLEAN_UPS_PER_PERIOD = 30;

    private final VirtualContext context;
    private final Shape shape;
    private final List<VirtualShard> shards = new ArrayList<>();
    private final List<Submission> open = new ArrayList<>();

    private final VirtualMatcher waits;

    private long epoch;
    private boolean paused;
    private Duration retention = Duration.ZERO;
    private Instant nextCleanUp = Instant.MAX;

    /**
     * The dimensions of a node.
     *
     * @param shards the number of shards
     * @param pageSize rows of a page of {@code each}
     * @param pagesInFlight the maximum number of pages in flight for one {@code each}
     * @param horizon how far ahead timers are in memory
     */
    public record Shape(int shards, int pageSize, int pagesInFlight, Duration horizon) {
        /** A node for rehearsals. */
        public static final Shape STANDARD = new Shape(8, 100, 4, Duration.ofDays(1));
    }

    /** Creates a running node over the contents of a store. */
    public VirtualNode(
            Shape shape, Model model, Store store, Outside outside, Chance chance, Witness witness, Instant now) {
        this.shape = shape;
        this.context = new VirtualContext(model, store, outside, chance, witness, now);

        this.waits = new VirtualMatcher(this, context);

        for (int number = 0; number < shape.shards(); number++) {
            shards.add(new VirtualShard(
                    this,
                    context,
                    new Settings(
                            number,
                            shape.shards(),
                            10_000,
                            shape.pageSize(),
                            shape.pagesInFlight(),
                            chance.wakeWindow())));
        }
        context.task(this::start);
    }

    /** Applies a retention period as time passes, also in its successors. Without this, the node deletes nothing. */
    public void retain(Duration period) {
        retention = period;
        nextCleanUp = now();
    }

    /** Lets runs continue with an earlier release, which the model must list as stored. */
    public void keep(String release, Model code) {
        context.releases.put(release, code);
    }

    /**
     * Returns the node that starts when this one has died: with other code, or on a store that was opened again or restored. It knows
     * neither the releases nor the submissions of this one, which must not be used any more.
     */
    public VirtualNode successor(Model model, Store store) {
        var next = new VirtualNode(shape, model, store, context.outside, context.chance, context.witness, now());
        next.epoch = epoch;
        next.context.pauses = context.pauses;
        next.retention = retention;
        next.nextCleanUp = nextCleanUp;
        next.context.nonces = context.nonces;
        next.crash();
        return next;
    }

    // --- parts

    VirtualShard shard(int number) {
        return shards.get(number);
    }

    VirtualShard shardOf(String subject) {
        return shard(Ids.shard(subject, shape.shards()));
    }

    VirtualMatcher waits() {
        return waits;
    }

    void send(int to, ShardCommand command) {
        var passage = context.chance.passage();
        if (passage != Passage.IS_LOST) {
            context.task(() -> shard(to).tell(command));
        }
        if (passage == Passage.ARRIVES_TWICE) {
            context.task(() -> shard(to).tell(command));
        }
    }

    // --- starts and crashes

    private void start() {
        start(_ -> Duration.ZERO);
    }

    private void start(IntFunction<Duration> delayOfShard) {
        epoch++;
        for (var shard : shards) {
            var delay = delayOfShard.apply(shard.number);
            context.delayed(delay.isZero() ? null : delay, () -> recover(shard));
        }
    }

    private void recover(VirtualShard shard) {
        context.task(shard.alive(() -> {
            shard.recover(epoch, shape.horizon());
            waits.searchAll();
            open.stream().filter(one -> shardOf(one) == shard).forEach(this::present);
        }));
    }

    /** The node dies: all but the store is lost. It is up again at once. */
    public void crash() {
        crash("");
    }

    private void crash(String where) {
        die(where);
        context.task(this::start);
    }

    /** The node dies, and time passes without it. Each shard then takes its own time to start. */
    @ApiStatus.Internal
    public void crashUntil(Instant time, IntFunction<Duration> delayOfShard) {
        die("and outage until " + time);
        context.set(time);
        context.task(() -> start(delayOfShard));
    }

    private void die(String where) {
        context.witness.crashed(where, context.now());

        context.stamps = context.newStamps();
        context.join(context.stamps.resume(context.store));
        shards.forEach(VirtualShard::die);
        context.forgetTasks();
    }

    private void crashShard(VirtualShard shard, String where) {
        context.witness.crashed("shard " + shard.number + " " + where, context.now());

        shard.dieAlone();
        shard.after(shard.settled(), () -> recover(shard));
    }

    private VirtualShard shardOf(Submission submission) {
        return shardOf(submission.message().subject());
    }

    // --- messages and operations

    /** Submits a message, again after each crash until there is an answer. */
    public Submission submit(Message message) {
        var submission = new Submission(message);
        open.removeIf(one -> one.result() != null);
        open.add(submission);
        present(submission);
        return submission;
    }

    void present(Submission submission) {
        if (submission.result() != null) {
            return;
        }
        var message = submission.message();
        var known = context.join(context.store.message(message.source(), message.id()));
        if (known.isPresent()) {
            var same = SameContent.repeats(message, known.get().message(), context.model);
            submission.answer(same ? new Result.Duplicate(message) : new Result.Conflict(message));
        } else {
            shardOf(submission).tell(new ShardCommand.Submit(List.of(message), false, submission));
        }
    }

    /** Operates a run: retries, wakes or cancels it. */
    public Operated operate(String run, Operation operation) {
        return operate(run, new OperationRecord(operation, null, now()));
    }

    /** Repeats an operation as a run has recorded it. */
    public Operated operate(String run, OperationRecord recorded) {
        var operated = new Operated();
        var command = new ShardCommand.OperateRun(run, recorded.asked(), null, recorded.effects(), operated);
        int shard = context.join(context.store.parked(run))
                .orElseThrow(() -> new KontorException(Code.NOT_FOUND, "there is no run " + run))
                .run()
                .shard();
        context.task(() -> shard(shard).tell(command));
        return operated;
    }

    /** Pauses or resumes a rule's schedule. */
    public Operated pause(String rule, boolean paused) {
        var operated = new Operated();
        shardOf(rule).tell(new ShardCommand.Pause(rule, paused, operated));
        return operated;
    }

    /** Runs a tick of a rule's schedule, also one of an earlier time, and also if the schedule is paused. The node must be idle. */
    public void tick(Message tick) {
        shardOf(tick.subject()).handleAt(new ShardCommand.TickNow(tick.subject(), new Submission(tick)), tick.time());
    }

    /** Pauses or resumes the whole node. Each shard notices with its next command, and a pause outlasts crashes. */
    public void setPaused(boolean next) {
        paused = next;
        shards.forEach(shard -> shard.tell(new ShardCommand.Nudge()));
    }

    /** Pauses or resumes one rule. A rate spaces out the runs that were held. */
    @ApiStatus.Internal
    public void setPaused(String rule, boolean next, @Nullable Integer rate) {
        setPaused(List.of(rule), next, rate);
    }

    /** The same for several rules with one nudge, because a shard takes each nudge for a second that has passed. */
    @ApiStatus.Internal
    public void setPaused(List<String> rules, boolean next, @Nullable Integer rate) {
        for (var rule : rules) {
            context.pauses =
                    context.pauses.after(context.model.firstNameOf(rule), new ScheduleChange(next, null, now()), rate);
        }
        shards.forEach(shard -> shard.tell(new ShardCommand.Nudge()));
    }

    /** Holds the runs of a job that cancels them; with null, the job has ended. */
    @ApiStatus.Internal
    public void setCancelling(String job, @Nullable RunSelection selection) {
        context.pauses = context.pauses.cancelling(
                job, selection == null ? null : Wire.tree(selection.asHold(now().plusSeconds(1))));
        shards.forEach(shard -> shard.tell(new ShardCommand.Nudge()));
    }

    /** Begins or ends a time in which the node's lease on the pauses of rules has expired, and it learns of no change. */
    @ApiStatus.Internal
    public void setPausesStale(boolean isStale) {
        var before = context.knownPauses();
        context.stalePauses = isStale ? before.rules() : null;
        if (before.isStale() && !isStale) {
            shards.forEach(shard -> shard.tell(new ShardCommand.Nudge()));
        }
    }

    /** Sends a request that belongs to no run to its entity. A crash may leave it unanswered. */
    @ApiStatus.Internal
    public CompletionStage<RunHost.EntityAnswer> ask(RunHost.EntityRequest request) {
        return new VirtualEntityCall(context, shardOf(request.id()), request).ask(request);
    }

    boolean isPaused() {
        return paused;
    }

    // --- time

    /** The virtual time. */
    public Instant now() {
        return context.now();
    }

    /** Sets the wall clock of a shard ahead of the virtual time, or behind it. */
    public void setClock(int shard, Duration offset) {
        shard(shard).setClock(offset);
    }

    /** Runs all tasks that are possible without time passing. */
    public void awaitIdle() {
        for (int steps = 0; step(); steps++) {
            if (steps > MAX_STEPS) {
                throw new IllegalStateException("after " + MAX_STEPS + " steps at " + now()
                        + " there is still something to do: something causes itself");
            }
        }
    }

    /** Runs at most this many of the tasks that are possible without time passing. */
    public void work(int steps) {
        for (int done = 0; done < steps && step(); done++) {
            // Chance chooses the next task.
        }
    }

    private boolean step() {
        try {
            return context.doNext();
        } catch (Crash crash) {
            if (crash.whole()) {
                crash(crash.point().toString());
            } else {
                crashShard(shard(crash.point().shard()), crash.point().toString());
            }
            return true;
        }
    }

    /** Lets time pass. */
    public void advance(Duration duration) {
        advanceTo(context.now().plus(duration));
    }

    /** Lets time pass, from timer to timer. */
    public void advanceTo(Instant time) {
        awaitIdle();
        while (fireTimers(time)) {
            awaitIdle();
        }
        setTime(time);
    }

    /** Moves the time to the next timers, and queues their tasks. Returns false if none is due until a time. */
    public boolean fireTimers(Instant until) {
        var next = context.timers.next();
        if (next == null || next.isAfter(until)) {
            return false;
        }
        setTime(next);
        for (var due = context.timers.due(next); due != null; due = context.timers.due(next)) {
            context.task(due);
        }
        return true;
    }

    // A clean-up reads the whole log, so it is rarer than a node's: a story may have years of timers.
    private void setTime(Instant time) {
        context.set(time);
        if (!paused && now().isAfter(nextCleanUp)) {
            nextCleanUp = now().plus(retention.dividedBy(CLEAN_UPS_PER_PERIOD));
            new CleanUp(context.store, () -> context.model, Runnable::run).run(now().minus(retention));
        }
    }

    /** Whether nothing can happen without time passing. */
    public boolean isIdle() {
        return !context.hasTasks();
    }

    /** How many envelopes wait for other shards, and how many runs are in memory: both 0 when all is done. */
    public int unfinished() {
        return shards.stream().mapToInt(VirtualShard::unfinished).sum();
    }
}
