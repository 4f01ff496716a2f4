package kontor.kernel.shard.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.FailureReports;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.Rereading;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.children.OpenPages;
import kontor.kernel.shard.children.PageVisits;
import kontor.kernel.shard.children.RowFailures;
import kontor.kernel.shard.children.UnwantedCommands;
import kontor.kernel.shard.core.AwaitedTask;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.shard.gates.Batches;
import kontor.kernel.shard.messages.CancellableRuns;
import kontor.kernel.shard.messages.Listener;
import kontor.kernel.shard.messages.Ticks;
import kontor.kernel.shard.messages.Undelivered;
import kontor.kernel.shard.scheduling.Runs;
import kontor.kernel.shard.scheduling.WaitingRows;
import kontor.sdk.Retry;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Decides what follows an attempt: completion, a retry, or failure, which runs the compensations first. Ends and cancels runs. */
public final class RunCompletion {
    /** The longest pause of a run that keeps its turn: other runs wait for it, and that order must survive a crash. */
    public static final Duration MAX_IN_ORDER_PAUSE = Runs.LONGEST_TURN_TIMER;

    private static final Duration UNREACHABLE_PAUSE = Duration.ofSeconds(1);

    private static final Refused AWAITS_PARENT = new Refused(
            Code.AWAITS_PARENT,
            "its work is done; it completes when its parent ends, or is compensated together with it");

    private final ShardContext context;
    private final Outbox outbox;
    private final PendingReads reads;
    private final OpenPages pages;
    private final WaitingRows rows;
    private final Batches batches;
    private final Runs runs;
    private final Ticks ticks;
    private final PageVisits visits;
    private final CancellableRuns cancellable;
    private final UnwantedCommands commands;

    public RunCompletion(
            ShardContext context,
            Outbox outbox,
            PendingReads reads,
            OpenPages pages,
            WaitingRows rows,
            Batches batches,
            Runs runs,
            Ticks ticks,
            PageVisits visits,
            CancellableRuns cancellable,
            UnwantedCommands commands) {
        this.cancellable = cancellable;
        this.commands = commands;
        this.visits = visits;
        this.context = context;
        this.outbox = outbox;
        this.reads = reads;
        this.pages = pages;
        this.rows = rows;
        this.batches = batches;
        this.runs = runs;
        this.ticks = ticks;
    }

    void ended(LoadedRun loaded, End end, Moment now, Out out) {
        // Without an error, the run has advanced since its last failure: that one has used up none of these attempts.
        var isRetried = end instanceof End.Threw || end instanceof End.Postponed || end instanceof End.Unreachable;
        if (loaded.run.error() == null && isRetried) {
            loaded.run = loaded.run.starting(1, loaded.run.fingerprint());
        }
        switch (end) {
            case End.Returned(var value) -> {
                // A rule that answers a caller completes regardless. Any other run fails, and names the rows that did
                // not complete.
                var failed =
                        answers(loaded) || loaded.run.has(Guarantee.EACH_THROWS) ? null : RowFailures.of(loaded.steps);
                if (failed == null && loaded.hasUndos() && EachPage.isJoint(loaded.message)) {
                    awaitParent(loaded, value, now, out);
                } else {
                    end(loaded, failed == null ? Transition.COMPLETE : Transition.FAIL, failed, value, now, out);
                }
            }
            case End.Stopped(var code, var detail, var trace) ->
                failed(loaded, new Refused(code, detail).at(trace), now, out);
            case End.Threw(var code, var detail, var trace) ->
                threw(loaded, new Refused(code, detail).at(trace), now, out);
            case End.Postponed(var code, var detail, var pause, var trace) -> {
                // However long a call has waited, a failure after it gets all of the rule's attempts.
                if (Code.CALL_POSTPONED.is(code)) {
                    loaded.run = loaded.run.starting(0, loaded.run.fingerprint());
                }
                retry(loaded, new Refused(code, detail).at(trace), pause, now, out);
            }
            case End.Blocked(var code, var detail) -> runs.block(loaded, new Refused(code, detail), now.clock(), out);
            case End.Undone(var error) -> end(loaded, failOrRefuse(loaded, error), error, null, now, out);
            case End.Unreachable(var detail) -> {
                var uncounted = loaded.run.starting(loaded.run.attempts() - 1, loaded.run.fingerprint());
                var pause = UNREACHABLE_PAUSE.plusMillis((long) (context.chance() * 1000));
                runs.retry(
                        loaded,
                        uncounted,
                        new Refused(Code.UNREACHABLE, detail),
                        now.date().plus(pause),
                        now.clock(),
                        out);
            }
        }
    }

    private void threw(LoadedRun loaded, Refused error, Moment now, Out out) {
        var rule = context.model().ruleOf(loaded.run);
        var retry = rule == null ? Retry.DEFAULT : rule.options().retry();
        // A compensation is retried after any error: nothing else would reverse the run's effects.
        var isFinal = loaded.compensationMarker() == null && Refusals.areFinal(error.code(), answers(loaded));
        if (isFinal || loaded.run.attempts() >= retry.attempts()) {
            failed(loaded, error, now, out);
            return;
        }
        retry(loaded, error, retry.pause(loaded.run.attempts()), now, out);
    }

    private void retry(LoadedRun loaded, Refused error, Duration least, Moment now, Out out) {
        var rule = context.model().ruleOf(loaded.run);
        var pause = least.toMillis();
        pause += (long) (pause * context.chance() / 2);
        if (rule != null && rule.options().inOrder()) {
            pause = Math.min(pause, MAX_IN_ORDER_PAUSE.toMillis());
        }
        runs.retry(loaded, loaded.run, error, now.date().plusMillis(pause), now.clock(), out);
    }

    /** Handles a permanent failure. */
    private void failed(LoadedRun loaded, Refused error, Moment now, Out out) {
        var marker = loaded.compensationMarker();
        if (marker != null) {
            end(loaded, Transition.FAIL, compensationFailed(Undo.error(marker), error), null, now, out);
        } else if (loaded.hasUndos() && Undo.follows(error)) {
            beginCompensation(loaded, error, null, now, out);
        } else {
            if (Cancellations.isReason(error)) {
                withdrawTask(loaded, now, out);
            }
            end(loaded, failOrRefuse(loaded, error), error, null, now, out);
        }
    }

    private Transition failOrRefuse(LoadedRun loaded, Refused error) {
        if (Cancellations.isReason(error)) {
            return Transition.CANCEL;
        }
        return Refusals.isAnswer(error.code(), answers(loaded)) ? Transition.REFUSE : Transition.FAIL;
    }

    // The run of a row has no caller to answer. The caller of a branch's parent waits for the branch.
    private boolean answers(LoadedRun loaded) {
        var rule = context.model().ruleOf(loaded.run);
        return rule != null && rule.answers() && (loaded.run.row() == null || EachPage.isBranch(loaded.message));
    }

    private static Refused compensationFailed(Refused first, Refused then) {
        return new Refused(
                        Code.UNDO_FAILED,
                        "the run failed with " + first.code() + " (" + first.detail()
                                + ") and its compensation failed with " + then.code() + " (" + then.detail()
                                + "); fix that and retry the run, which then continues the compensation")
                .at(then.stackTrace());
    }

    // The marker tells the next attempt to compensate. It has a new count of attempts.
    private void beginCompensation(LoadedRun loaded, Refused error, @Nullable JointUndo stopped, Moment now, Out out) {
        // A run that was cancelled earlier has withdrawn its task then.
        if (loaded.run.state() != RunState.CANCELLED) {
            withdrawTask(loaded, now, out);
        }
        var marker = Undo.begun(loaded.nextStep(), loaded.firstOpen(), error, now.date());
        if (stopped != null) {
            stopped.addTo(marker);
        }
        var steps = loaded.openWait() instanceof StepRecord wait
                ? List.of(wait.abandoned(now.date()), marker)
                : List.of(marker);
        out.event(new ShardEvent.Stepped(loaded.run.id(), steps));
        runs.compensate(loaded, error, now.clock(), out);
    }

    private void withdrawTask(LoadedRun loaded, Moment now, Out out) {
        var task = loaded.awaitedTask();
        var message = task == null ? null : AwaitedTask.withdrawal(task, loaded.run, loaded.message, now.date());
        if (message != null && context.model().answering(message.type()) != null) {
            outbox.send(new RunHost.Outgoing(message, false, null), now.clock(), out);
        }
    }

    // --- ending

    /** Ends a run. */
    void end(
            LoadedRun loaded,
            Transition transition,
            @Nullable Refused error,
            @Nullable JsonNode value,
            Moment now,
            Out out) {
        var state = context.after(transition, loaded.run).state();
        var rule = context.model().ruleOf(loaded.run);
        var shown = value == null ? null : withoutSecrets(loaded.message, rule, value);
        var outcome = outcome(state, error, value);
        runs.moved(loaded, loaded.run.ended(state, now.date(), error, shown), outcome, out);
        out.over(loaded.run, loaded.message);
        if (!Cancellations.owesUndo(loaded.run)) {
            reply(loaded, shown == null ? outcome : new Done(shown), now, out);
        }
        cancellable.ended(loaded.run, loaded.hasUndos(), out);
        runs.leave(loaded, Status.SUSPENDED, now.clock(), out);
        reportToPage(loaded, now, out);
        ticks.ended(loaded.run, now, out);
        if (state == RunState.FAILED
                && FailureReports.of(context.model(), loaded.run, loaded.message, loaded.nextStep(), now.date())
                        instanceof Message report) {
            outbox.send(new RunHost.Outgoing(report, false, null), now.clock(), out);
        }
        visits.changed(loaded.run.id(), out);
        // A failed run may still be retried, or cancelled with undo.
        if (state != RunState.FAILED) {
            visits.keep(loaded, now, out);
        }
    }

    private void reply(LoadedRun loaded, Outcome answer, Moment now, Out out) {
        if (loaded.message.replyTo() instanceof Message.ReplyTo to
                && context.model().ruleOf(loaded.run) instanceof RuleModel rule
                && rule.answers()) {
            outbox.post(to.shard(), new Envelope.Reply(to.run(), to.step(), answer), now, out);
        }
    }

    /** Keeps a child open that its parent may still compensate, so that the store retains its steps and its release. */
    private void awaitParent(LoadedRun loaded, JsonNode value, Moment now, Out out) {
        loaded.run = loaded.run.with(RunState.RUNNING, null, null, AWAITS_PARENT, value);
        runs.suspendAs(loaded, Transition.AWAIT_PARENT, now.date().plus(Retention.FAILED), out);
        // For its gates and its page, it has completed.
        loaded.run = loaded.run.ended(RunState.COMPLETED, now.date(), null, value);
        runs.leave(loaded, Status.SUSPENDED, now.clock(), out);
        reportToPage(loaded, now, out);
        if (!loaded.run.operations().isEmpty()) {
            askParent(loaded, true, now, out);
        }
    }

    /** Handles the timer of such a child: a failed parent that nobody attends to never tells it anything. */
    void holdFurther(LoadedRun loaded, Moment now, Out out) {
        runs.suspendAs(loaded, Transition.AWAIT_PARENT, now.date().plus(Retention.FAILED), out);
        askParent(loaded, false, now, out);
    }

    private void askParent(LoadedRun loaded, boolean retried, Moment now, Out out) {
        var page = Objects.requireNonNull(EachPage.in(loaded.message));
        var question =
                new GateSignal.AwaitsParent(page.parent(), loaded.run.id(), context.shard(), page.step(), retried);
        outbox.signal(page.shard(), question, now.clock(), out);
    }

    private JsonNode withoutSecrets(Message message, @Nullable RuleModel rule, JsonNode value) {
        var verb = context.model().verb(message.type());
        return verb != null && rule != null && rule.answers() ? verb.withoutSecrets(value) : value;
    }

    private static Outcome outcome(RunState state, @Nullable Refused error, @Nullable JsonNode value) {
        if (state == RunState.CANCELLED) {
            return Outcome.CANCELLED;
        }
        return error != null ? error.withoutStackTrace() : new Done(value == null ? Json.of(null) : value);
    }

    private void reportToPage(LoadedRun loaded, Moment now, Out out) {
        var finished = pages.ended(loaded.run, loaded.hasUndos());
        if (finished != null) {
            outbox.post(finished.shard(), finished.done(), now, out);
        } else {
            rows.left(loaded, now.clock(), out);
        }
    }

    /**
     * Retries a failed run whose message has not reached a rule. Returns false for any other run, and for one that has to execute now.
     */
    boolean redelivers(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        var message = active.message();
        var rule = context.model().rule(run.rule());
        Refused error;
        if (rule == null && run.rule().equals(Undelivered.RULE)) {
            error = PendingMessages.hasLostRule(context.model(), message) ? Undelivered.error(message) : null;
            if (error == null) {
                var copy = Undelivered.copy(context.model().translate(message));
                outbox.send(new RunHost.Outgoing(copy, true, null), now.clock(), out);
            }
        } else if (rule != null
                && PendingMessages.isRefusal(run.error())
                && StepKind.taken(active.steps()).isEmpty()) {
            var listener = Listener.of(context.model(), rule, message, context.guard());
            error = listener.error();
            if (listener.starts() && error == null) {
                return false;
            }
        } else {
            return false;
        }
        var started = context.after(Transition.START, context.after(Transition.RETRY, run, PreviousAttempt.FAILED));
        var loaded = new LoadedRun(started.atAttempt(1, null), message, List.of(), PreviousAttempt.FAILED);
        out.event(new ShardEvent.Moved(loaded.run));
        end(loaded, error == null ? Transition.COMPLETE : Transition.FAIL, error, null, now, out);
        return true;
    }

    // --- cancelling

    /** Cancels a run in memory: at its next step, or now if it only waits for its turn. */
    void cancel(LoadedRun loaded, OperationRecord operation, Moment now, Out out) {
        var id = loaded.run.id();
        loaded.run = loaded.run.operated(operation);
        if (Cancellations.wantUndo(loaded.run) && loaded.compensationMarker() != null) {
            runs.moved(loaded, Cancellations.begun(loaded.run), null, out);
        } else if (loaded.token > 0) {
            out.event(new ShardEvent.Moved(loaded.run));
            out.effect(windsDown(loaded) ? new Effect.RequestStop(id) : new Effect.RequestCancel(id));
            cancelCommand(loaded, now.clock(), out);
        } else if (windsDown(loaded) && loaded.mayOweUndo()) {
            runs.moved(loaded, loaded.run, null, out);
            cancelCommand(loaded, now.clock(), out);
        } else {
            endCancelled(loaded, now, out);
        }
    }

    /** Whether a cancelled run finishes the step that it is at, because an {@code undo} may follow it, or its command has to compensate. */
    boolean windsDown(LoadedRun loaded) {
        return Cancellations.wantUndo(loaded.run)
                && (context.model().mayUndo(loaded.run) || loaded.unwantedCommand() != null);
    }

    /** Cancels the open command of a cancelled run, if the cancellation extends to it. */
    void cancelCommand(LoadedRun loaded, Instant now, Out out) {
        commands.cancelFor(loaded, now, out);
    }

    /** Notes that an operator retries a run which had ended. */
    void reopened(RunRecord run, Out out) {
        cancellable.reopened(run, out);
    }

    void endCancelled(LoadedRun loaded, Moment now, Out out) {
        if (loaded.run.awaitsParent()) {
            pages.reopened(loaded.run);
        }
        if (!compensatesIfWanted(loaded, now, out)) {
            withdrawTask(loaded, now, out);
            end(loaded, Transition.CANCEL, null, null, now, out);
        }
    }

    /** Lets a cancelled run wait for the branches or rows that it has stopped, and then compensate. */
    void compensateAfter(JointUndo stopped, LoadedRun loaded, Moment now, Out out) {
        var reason = Cancellations.reason(loaded.run);
        loaded.run = Cancellations.begun(loaded.run);
        beginCompensation(loaded, reason, stopped, now, out);
    }

    /** Lets a cancelled run begin or finish its compensation if that is wanted, and returns whether it has one. */
    boolean compensatesIfWanted(LoadedRun loaded, Moment now, Out out) {
        if (!loaded.hasUndos() || !Cancellations.wantUndo(loaded.run)) {
            return false;
        }
        var reason = Cancellations.reason(loaded.run);
        loaded.run = Cancellations.begun(loaded.run);
        var marker = loaded.compensationMarker();
        if (marker == null) {
            beginCompensation(loaded, reason, null, now, out);
        } else {
            runs.compensate(loaded, Undo.error(marker), now.clock(), out);
        }
        return true;
    }

    /** Cancels a run that has ended, so that it needs no more attention. Its error stays readable. */
    void dismiss(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        var loaded = new LoadedRun(run, active.message(), active.steps(), PreviousAttempt.FAILED);
        if (compensatesIfWanted(loaded, now, out)) {
            if (StepKind.BRANCHES_UNDONE.is(active.steps().getLast())) {
                repeatRefused(active, now, out);
            }
            return;
        }
        if (Cancellations.owesUndo(run)) {
            reply(loaded, Outcome.CANCELLED, now, out);
        }
        withdrawTask(loaded, now, out);
        batches.dismissed(active, now.clock(), out);
        var transition = run.state() == RunState.REFUSED ? Transition.LEAVE_BATCH : Transition.CANCEL;
        var dismissed = run.ended(context.after(transition, run).state(), now.date(), run.error(), run.result());
        reads.changed(run.id());
        out.event(new ShardEvent.Moved(dismissed));
        cancellable.ended(dismissed, false, out);
        visits.keep(loaded, now, out);
    }

    // Like a manual retry, except that a payment whose outcome is unknown stays in doubt.
    static void repeatRefused(ActiveRun read, Moment now, Out out) {
        var repeated = Rereading.forget(read.steps(), now.date());
        if (Undo.isUnderWay(read.steps()) && !repeated.isEmpty()) {
            out.event(new ShardEvent.Stepped(read.run().id(), repeated));
        }
    }

    /** Cancels the runs of a page that have not ended. A run that is not in memory is cancelled when it is read. */
    public void cancelPage(Envelope.PageCancelled cancelled, Moment now, Out out) {
        var operation =
                new OperationRecord(cancelled.undo() ? Operation.UNDO : Operation.CANCEL, cancelled.by(), now.date());
        pages.runs(cancelled).forEach(run -> cancelOpen(run, operation, now, out));
    }

    /** Cancels a run that has not ended. */
    public void cancelOpen(String run, OperationRecord operation, Moment now, Out out) {
        var loaded = runs.find(run);
        if (loaded != null) {
            cancel(loaded, operation, now, out);
        } else {
            out.event(new ShardEvent.Cancelling(run, operation));
            reads.answered(run);
        }
    }
}
