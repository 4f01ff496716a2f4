package kontor.kernel.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a shard: starts them in turn, records their progress, and suspends, retries and ends them as
 * {@link RunLifecycle} says.
 */
final class Runs {
    private final Settings settings;
    private final Supplier<Model> model;
    private final Outbox outbox;
    private final RunWaiters waiters;
    private final Ticks ticks;
    private final RunCompletion completion;
    private final SuspendedRuns suspended;
    private final Passes passes;
    private final Batches batches;
    private final Guard guard;
    private final Turns turns = new Turns();
    private final Map<String, LoadedRun> loadedRuns = new HashMap<>();
    private final Backlog backlog;
    private final OpenPages pages = new OpenPages();
    private @Nullable EachSteps each;
    private long tokens;
    private int executing;

    Runs(
            Settings settings,
            Supplier<Model> model,
            Outbox outbox,
            RunWaiters waiters,
            Ticks ticks,
            Backlog backlog,
            DoubleSupplier jitter,
            Guard guard) {
        this.guard = guard;
        this.backlog = backlog;
        this.settings = settings;
        this.model = model;
        this.outbox = outbox;
        this.waiters = waiters;
        this.ticks = ticks;
        this.completion = new RunCompletion(model, jitter, this);
        this.suspended = new SuspendedRuns(model, this, waiters, backlog);
        this.passes = new Passes(settings, model, outbox, this);
        this.batches = new Batches(outbox, this);
    }

    void connect(EachSteps each) {
        this.each = each;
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

    SuspendedRuns suspended() {
        return suspended;
    }

    Passes passes() {
        return passes;
    }

    Guard guard() {
        return guard;
    }

    Batches batches() {
        return batches;
    }

    void openPage(Message message, int open, int completed, int failed) {
        pages.open(message, open, completed, failed);
    }

    // --- starting

    /** Starts a run that has just been accepted. */
    void begin(RunRecord run, Message message, Instant now, Out out) {
        if (run.state() == RunState.BLOCKED) {
            suspended.blocked(run.id());
        } else {
            enter(new LoadedRun(run, message, List.of(), LoadedRun.Start.FIRST), true, out);
        }
    }

    /** Fails a run that has just been accepted. It ends with a later command, when its caller has begun to wait. */
    void fail(RunRecord run, Message message, Refused error, Out out) {
        passes.fail(run, error, out);
        suspendAs(new LoadedRun(run, message, List.of(), LoadedRun.Start.FIRST), Input.WAIT, null, out);
    }

    /** Loads a run into memory. It starts when its turn comes. */
    void enter(LoadedRun loaded, Out out) {
        enter(loaded, false, out);
    }

    private void enter(LoadedRun loaded, boolean isNew, Out out) {
        suspended.changed(loaded.run.id());
        var rule = model.get().ruleOf(loaded.run);
        // A run that kept its turn before its rule had gates passes none: runs with permits may be waiting for it.
        var gated =
                passes.has(loaded.run.id()) || (passes.controls(loaded.run, rule) && !turns.isKept(loaded.run.id()));
        if (gated && !EachPage.isBranch(loaded.message) && !passes.admits(loaded, isNew, out)) {
            suspendAs(loaded, Input.WAIT, null, out);
            passes.queued(loaded, out);
            return;
        }
        loadedRuns.put(loaded.run.id(), loaded);
        var parallel = rule == null || rule.options().parallel() || loaded.run.row() != null;
        if (parallel || turns.take(key(loaded.run), loaded.run.id())) {
            start(loaded, out);
        }
    }

    private String key(RunRecord run) {
        return model.get().firstNameOf(run.rule()) + "\u0000" + run.subject();
    }

    private void start(LoadedRun loaded, Out out) {
        loaded.token = ++tokens;
        executing++;
        out.effect(new Effect.Start(loaded.ticket(), loaded.token));
    }

    // --- executing

    private @Nullable LoadedRun current(String run, long token) {
        var loaded = loadedRuns.get(run);
        return loaded != null && loaded.token == token ? loaded : null;
    }

    private void saveProgress(LoadedRun loaded, Progress progress, Instant now, Out out) {
        suspended.changed(loaded.run.id());
        var choice = progress.choice();
        if (choice != null) {
            loaded.run = loaded.run.following(choice.release(), choice.fingerprint());
            out.event(new ShardEvent.Moved(loaded.run));
        }
        if (!progress.steps().isEmpty()) {
            out.event(new ShardEvent.Stepped(loaded.run.id(), progress.steps()));
            progress.steps().forEach(loaded::note);
            if (progress.steps().stream().anyMatch(Runs::isAdvance)) {
                advanced(loaded, out);
            }
        }
        progress.sends().forEach(send -> outbox.send(send, now, out));
    }

    // A batch that is lined up again has done no more than before.
    private static boolean isAdvance(StepRecord step) {
        return step.outcome() != null && !StepKind.BATCH.is(step) && !StepKind.PAYLOADS.is(step);
    }

    /** Clears the error of a run that has got past it. {@link RunCompletion} then counts its next failure as the first. */
    private static void advanced(LoadedRun loaded, Out out) {
        if (loaded.run.error() != null) {
            loaded.run = loaded.run.withError(null);
            out.event(new ShardEvent.Moved(loaded.run));
        }
    }

    void record(String run, long token, Progress progress, Instant now, Out out) {
        var loaded = current(run, token);
        if (loaded == null) {
            out.effect(new Effect.Abandon(run, token));
            return;
        }
        saveProgress(loaded, progress, now, out);
        if (!isLoaded(run)) {
            // It has sent a command on this shard, and given way to it.
            return;
        }
        if (loaded.run.isCancelling()) {
            endCancelled(loaded, now, out);
            out.effect(new Effect.Abandon(run, token));
        } else {
            out.effect(new Effect.Recorded(run, token));
        }
    }

    void suspend(String run, long token, Progress progress, Suspension reason, Instant now, Out out) {
        var loaded = current(run, token);
        if (loaded == null) {
            return;
        }
        saveProgress(loaded, progress, now, out);
        if (loaded.run.isCancelling()) {
            endCancelled(loaded, now, out);
            return;
        }
        advanced(loaded, out);
        switch (reason) {
            case Suspension.Sleep(var until) -> suspendAs(loaded, Input.SLEEP, until, out);
            case Suspension.Next next -> await(loaded, List.of(next), out);
            case Suspension.AnyOf(var waits) -> await(loaded, waits, out);
            case Suspension.Reply(var step) -> {
                if (loaded.isOpen(step)) {
                    suspendAs(loaded, Input.WAIT, null, out);
                } else {
                    // The answer has overtaken the suspension.
                    suspended.answered(run);
                }
            }
            case Suspension.Each(var step, var noun, var where) -> {
                suspendAs(loaded, Input.WAIT, null, out);
                eachSteps().open(run, step, EachState.initial(noun, where), now, out);
            }
            case Suspension.Branch(var step, var plan, var until) -> {
                suspendAs(loaded, Input.WAIT, until, out);
                eachSteps().open(run, step, EachState.of(plan, 0, List.of(), 0, 0), now, out);
            }
        }
        leave(loaded, resting(reason), out);
    }

    // A run keeps its permits for its branches.
    private static Status resting(Suspension reason) {
        return switch (reason) {
            case Suspension.Reply _ -> Status.ASKING;
            case Suspension.Branch _ -> Status.EXECUTING;
            default -> Status.SUSPENDED;
        };
    }

    /** Takes the thread and the permits from a run that waits for the answer to a command. */
    void suspendAsking(LoadedRun loaded, int step, Instant now, Out out) {
        out.effect(new Effect.Abandon(loaded.run.id(), loaded.token));
        suspend(loaded.run.id(), loaded.token, Progress.NONE, new Suspension.Reply(step), now, out);
    }

    private void await(LoadedRun loaded, List<Suspension.Next> waits, Out out) {
        suspendAs(loaded, Input.WAIT, waits.getFirst().until(), out);
        for (int i = 0; i < waits.size(); i++) {
            var next = waits.get(i);
            int key = new WaitKey(next.step(), i, waits.size()).number();
            var address = WaitAddress.of(next.type(), next.equals());
            var wait = new ShardEvent.Awaiting(loaded.run.id(), key, next.type(), next.equals(), next.since(), address);
            out.event(wait);
            out.effect(new Effect.Search(wait.in(settings.shard())));
        }
    }

    /** Ends all waits of a step. */
    static void endWaits(String run, WaitKey key, Out out) {
        key.all().forEach(wait -> out.event(new ShardEvent.AwaitingOver(run, wait)));
    }

    EachSteps eachSteps() {
        if (each == null) {
            throw new IllegalStateException("the machine's parts are connected by its constructor");
        }
        return each;
    }

    private void suspendAs(LoadedRun loaded, Input input, @Nullable Instant wakeAt, Out out) {
        var run = loaded.run.until(RunLifecycle.next(loaded.run.state(), input), wakeAt);
        moved(loaded, run, null, out);
        SuspendedRuns.timer(run, out);
    }

    private void moved(LoadedRun loaded, RunRecord run, @Nullable Outcome outcome, Out out) {
        loaded.run = run;
        suspended.changed(run.id());

        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, outcome, out);
    }

    /** Puts a run that is not in memory into the state of its batch. */
    void show(RunRecord run, Message message, Out out) {
        suspended.changed(run.id());
        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, null, out);
        if (run.state().ended()) {
            out.over(run, message);
        }
    }

    // Unloads a run, and starts the next one that waits for its turn.
    private void leave(LoadedRun loaded, Status resting, Out out) {
        unload(loaded);
        batches.left(loaded, passes.now(), out);
        if (resting != Status.EXECUTING) {
            passes.left(loaded.run, resting, out);
        }
        if (!loaded.run.state().ended()) {
            passes.tellParent(loaded, out);
        }
        var next = turns.leave(key(loaded.run), loaded.run.id());
        var following = next == null ? null : loadedRuns.get(next);
        if (following != null) {
            start(following, out);
        }
    }

    private void unload(LoadedRun loaded) {
        loadedRuns.remove(loaded.run.id());
        backlog.finished(loaded.run.id());
        if (loaded.token > 0) {
            executing--;
        }
    }

    void replied(String run, int step, Outcome outcome, Instant now, Out out) {
        suspended.changed(run);

        out.event(new ShardEvent.Answered(run, step, outcome, now));
        var loaded = loadedRuns.get(run);
        if (loaded != null) {
            loaded.answered(step);
            out.effect(new Effect.Replied(run, step, outcome));
        } else {
            suspended.answered(run);
        }
    }

    void matched(String run, int wait, Message message, Instant now, Out out) {
        var key = WaitKey.of(wait);
        out.event(new ShardEvent.Answered(run, key.step(), new Done(key.outcome(message)), now));
        endWaits(run, key, out);
        suspended.answered(run);
    }

    // --- ending

    void finish(String run, long token, Progress progress, End end, Instant now, Out out) {
        var loaded = current(run, token);
        if (loaded == null) {
            return;
        }
        saveProgress(loaded, progress, now, out);
        // The cancellation was acknowledged, so it holds even if the body has finished.
        if (loaded.run.isCancelling()) {
            endCancelled(loaded, now, out);
            return;
        }
        completion.ended(loaded, end, now, out);
    }

    /** Schedules a run's next attempt. */
    void retry(LoadedRun loaded, RunRecord run, Refused error, Instant at, Out out) {
        var next = run.until(RunLifecycle.next(run.state(), Input.BACK_OFF), at).withError(error);
        moved(loaded, next, null, out);
        SuspendedRuns.timer(next, out);
        if (isInOrder(next)) {
            unload(loaded);
            turns.keep(next.id());
        } else {
            leave(loaded, Status.RETRYING, out);
        }
    }

    /** Blocks a run that no code can continue. */
    void block(LoadedRun loaded, Refused error, Out out) {
        moved(
                loaded,
                loaded.run
                        .in(RunLifecycle.next(loaded.run.state(), Input.BLOCK))
                        .withError(error),
                null,
                out);
        suspended.blocked(loaded.run.id());
        leave(loaded, Status.SUSPENDED, out);
    }

    private boolean isInOrder(RunRecord run) {
        var rule = model.get().ruleOf(run);
        return rule != null && rule.options().inOrder() && run.row() == null && !passes.has(run.id());
    }

    /** Restores, after a crash, the turn of a run that waits for a retry. */
    void restoreTurn(RunRecord run) {
        if (isInOrder(run)) {
            turns.take(key(run), run.id());
            turns.keep(run.id());
        }
    }

    void cancelled(String run, long token, Progress progress, Instant now, Out out) {
        var loaded = current(run, token);
        if (loaded != null) {
            saveProgress(loaded, progress, now, out);
            endCancelled(loaded, now, out);
        }
    }

    /** Ends a run in the state that follows the input. */
    void end(LoadedRun loaded, Input input, @Nullable Refused error, @Nullable JsonNode value, Instant now, Out out) {
        var state = RunLifecycle.next(loaded.run.state(), input);
        var rule = model.get().ruleOf(loaded.run);
        var shown = value == null ? null : withoutSecrets(loaded.message, rule, value);
        var outcome = outcome(state, error, value);
        moved(loaded, loaded.run.ended(state, now, error, shown), outcome, out);
        out.over(loaded.run, loaded.message);
        var replyTo = loaded.message.replyTo();
        if (replyTo != null && rule != null && rule.answers()) {
            var answer = shown == null ? outcome : new Done(shown);
            outbox.post(replyTo.shard(), new Envelope.Reply(replyTo.run(), replyTo.step(), answer), now, out);
        }
        leave(loaded, Status.SUSPENDED, out);
        reportToPage(loaded.run, now, out);
        ticks.ended(loaded.run, now, out);
    }

    void endCancelled(LoadedRun loaded, Instant now, Out out) {
        if (!completion.compensatesIfStopped(loaded, now, out)) {
            end(loaded, Input.CANCEL, null, null, now, out);
        }
    }

    private JsonNode withoutSecrets(Message message, @Nullable RuleModel rule, JsonNode value) {
        var verb = model.get().verb(message.type());
        return verb != null && rule != null && rule.answers() ? verb.withoutSecrets(value) : value;
    }

    private static Outcome outcome(RunState state, @Nullable Refused error, @Nullable JsonNode value) {
        if (state == RunState.CANCELLED) {
            return Outcome.CANCELLED;
        }
        return error != null ? error : new Done(value == null ? Json.of(null) : value);
    }

    private void reportToPage(RunRecord run, Instant now, Out out) {
        var finished = pages.ended(run);
        if (finished != null) {
            outbox.post(finished.shard(), finished.done(), now, out);
        }
    }

    // --- cancelling

    /** Cancels a run in memory: at its next step, or now if it only waits for its turn. */
    void cancel(LoadedRun loaded, OperationRecord operation, Out out) {
        loaded.run = loaded.run.operated(operation);
        if (loaded.token > 0) {
            out.event(new ShardEvent.Moved(loaded.run));
            out.effect(new Effect.RequestCancel(loaded.run.id()));
        } else {
            endCancelled(loaded, operation.at(), out);
        }
    }

    /** Cancels a failed run, so that it needs no more attention. Its error stays readable. */
    void dismiss(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        batches.dismissed(active, now, out);
        var dismissed = run.ended(RunState.CANCELLED, now, run.error(), run.result());
        suspended.changed(run.id());
        out.event(new ShardEvent.Moved(dismissed));
    }

    /** Cancels the runs of a page that have not ended. A run that is not in memory is cancelled when it is read. */
    void cancelPage(Envelope.PageCancelled cancelled, Instant now, Out out) {
        var operation = new OperationRecord(Operation.CANCEL, cancelled.by(), now);
        for (var run : pages.runs(cancelled)) {
            var loaded = loadedRuns.get(run);
            if (loaded != null) {
                cancel(loaded, operation, out);
            } else {
                out.event(new ShardEvent.Cancelling(run, operation));
                suspended.changed(run);
                suspended.load(run, out);
            }
        }
    }

    // --- for the other parts

    /** Returns a run that is in memory; null for any other. */
    @Nullable
    LoadedRun find(String run) {
        return loadedRuns.get(run);
    }
}
