package kontor.kernel.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.sdk.Retry;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Decides what follows an attempt: completion, a retry, or failure, which runs the compensations first. Ends and cancels runs. */
final class RunCompletion {
    /** The longest pause of a run that keeps its turn: other runs wait for it, and that order must survive a crash. */
    private static final Duration MAX_IN_ORDER_PAUSE = Duration.ofMinutes(30);

    private static final Duration UNREACHABLE_PAUSE = Duration.ofSeconds(1);

    private final ShardContext context;
    private final Outbox outbox;
    private final PendingReads reads;
    private final OpenPages pages;
    private final Batches batches;
    private final Runs runs;
    private final Ticks ticks;

    RunCompletion(
            ShardContext context,
            Outbox outbox,
            PendingReads reads,
            OpenPages pages,
            Batches batches,
            Runs runs,
            Ticks ticks) {
        this.context = context;
        this.outbox = outbox;
        this.reads = reads;
        this.pages = pages;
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
                var rows = answers(loaded) ? null : RowFailures.of(loaded.steps);
                end(loaded, rows == null ? Input.COMPLETE : Input.FAIL, rows, value, now, out);
            }
            case End.Stopped(var code, var detail) -> failed(loaded, new Refused(code, detail), now, out);
            case End.Threw(var code, var detail) -> threw(loaded, new Refused(code, detail), now, out);
            case End.Postponed(var code, var detail, var pause) ->
                retry(loaded, new Refused(code, detail), pause, now, out);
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
            end(loaded, Input.FAIL, compensationFailed(Undo.error(marker), error), null, now, out);
        } else if (loaded.hasUndos() && Undo.follows(error)) {
            beginCompensation(loaded, error, now, out);
        } else {
            end(loaded, failOrRefuse(loaded, error), error, null, now, out);
        }
    }

    private Input failOrRefuse(LoadedRun loaded, Refused error) {
        if (Code.BRANCH_STOPPED.is(error.code())) {
            return Input.CANCEL;
        }
        return Refusals.isAnswer(error.code(), answers(loaded)) ? Input.REFUSE : Input.FAIL;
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
                        + "); fix that and retry the run, which then continues the compensation");
    }

    // The run is retried at once, with a new count of attempts. The marker tells that attempt to compensate.
    private void beginCompensation(LoadedRun loaded, Refused error, Moment now, Out out) {
        var marker = Undo.begun(loaded.nextStep(), loaded.firstOpen(), error, now.date());
        out.event(new ShardEvent.Stepped(loaded.run.id(), List.of(marker)));
        runs.retry(loaded, loaded.run.starting(0, loaded.run.fingerprint()), error, now.date(), now.clock(), out);
    }

    // --- ending

    /** Ends a run in the state that follows the input. */
    void end(LoadedRun loaded, Input input, @Nullable Refused error, @Nullable JsonNode value, Moment now, Out out) {
        var state = RunLifecycle.next(loaded.run.state(), input);
        var rule = context.model().ruleOf(loaded.run);
        var shown = value == null ? null : withoutSecrets(loaded.message, rule, value);
        var outcome = outcome(state, error, value);
        runs.moved(loaded, loaded.run.ended(state, now.date(), error, shown), outcome, out);
        out.over(loaded.run, loaded.message);
        var replyTo = loaded.message.replyTo();
        if (replyTo != null && rule != null && rule.answers()) {
            var answer = shown == null ? outcome : new Done(shown);
            outbox.post(replyTo.shard(), new Envelope.Reply(replyTo.run(), replyTo.step(), answer), now, out);
        }
        runs.leave(loaded, Status.SUSPENDED, now.clock(), out);
        reportToPage(loaded.run, now, out);
        ticks.ended(loaded.run, now, out);
    }

    private JsonNode withoutSecrets(Message message, @Nullable RuleModel rule, JsonNode value) {
        var verb = context.model().verb(message.type());
        return verb != null && rule != null && rule.answers() ? verb.withoutSecrets(value) : value;
    }

    private static Outcome outcome(RunState state, @Nullable Refused error, @Nullable JsonNode value) {
        if (state == RunState.CANCELLED) {
            return Outcome.CANCELLED;
        }
        return error != null ? error : new Done(value == null ? Json.of(null) : value);
    }

    private void reportToPage(RunRecord run, Moment now, Out out) {
        var finished = pages.ended(run);
        if (finished != null) {
            outbox.post(finished.shard(), finished.done(), now, out);
        }
    }

    // --- cancelling

    /** Cancels a run in memory: at its next step, or now if it only waits for its turn. */
    void cancel(LoadedRun loaded, OperationRecord operation, Moment now, Out out) {
        loaded.run = loaded.run.operated(operation);
        if (loaded.token > 0) {
            out.event(new ShardEvent.Moved(loaded.run));
            out.effect(new Effect.RequestCancel(loaded.run.id()));
        } else {
            endCancelled(loaded, now, out);
        }
    }

    void endCancelled(LoadedRun loaded, Moment now, Out out) {
        if (!compensatesIfStopped(loaded, now, out)) {
            end(loaded, Input.CANCEL, null, null, now, out);
        }
    }

    /**
     * Lets a branch that its parent has stopped begin or finish its compensation, and returns whether it has one. No
     * operator has decided to leave its effects.
     */
    private boolean compensatesIfStopped(LoadedRun loaded, Moment now, Out out) {
        if (!loaded.hasUndos() || !Branches.isStopped(loaded.run)) {
            return false;
        }
        loaded.run = loaded.run.uncancelled();
        var marker = loaded.compensationMarker();
        if (marker == null) {
            beginCompensation(loaded, Branches.NOT_NEEDED, now, out);
        } else {
            runs.retry(
                    loaded,
                    loaded.run.starting(0, loaded.run.fingerprint()),
                    Undo.error(marker),
                    now.date(),
                    now.clock(),
                    out);
        }
        return true;
    }

    /** Cancels a failed run, so that it needs no more attention. Its error stays readable. */
    void dismiss(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        batches.dismissed(active, now.clock(), out);
        var dismissed = run.ended(RunState.CANCELLED, now.date(), run.error(), run.result());
        reads.changed(run.id());
        out.event(new ShardEvent.Moved(dismissed));
    }

    /** Cancels the runs of a page that have not ended. A run that is not in memory is cancelled when it is read. */
    void cancelPage(Envelope.PageCancelled cancelled, Moment now, Out out) {
        var operation = new OperationRecord(Operation.CANCEL, cancelled.by(), now.date());
        for (var run : pages.runs(cancelled)) {
            var loaded = runs.find(run);
            if (loaded != null) {
                cancel(loaded, operation, now, out);
            } else {
                out.event(new ShardEvent.Cancelling(run, operation));
                reads.changed(run);
                reads.request(run, out);
            }
        }
    }
}
