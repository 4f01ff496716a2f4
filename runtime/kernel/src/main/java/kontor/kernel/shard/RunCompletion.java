package kontor.kernel.shard;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.sdk.Retry;
import kontor.sdk.spi.Code;

/** Decides what follows an attempt: completion, a retry, or failure, which runs the compensations first. */
final class RunCompletion {
    /** The longest pause of a run that keeps its turn: other runs wait for it, and that order must survive a crash. */
    private static final Duration MAX_IN_ORDER_PAUSE = Duration.ofMinutes(30);

    private static final Duration UNREACHABLE_PAUSE = Duration.ofSeconds(1);

    private final Supplier<Model> model;
    private final DoubleSupplier jitter;
    private final Runs runs;

    RunCompletion(Supplier<Model> model, DoubleSupplier jitter, Runs runs) {
        this.model = model;
        this.jitter = jitter;
        this.runs = runs;
    }

    void ended(LoadedRun loaded, End end, Instant now, Out out) {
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
                runs.end(loaded, rows == null ? Input.COMPLETE : Input.FAIL, rows, value, now, out);
            }
            case End.Stopped(var code, var detail) -> failed(loaded, new Refused(code, detail), now, out);
            case End.Threw(var code, var detail) -> threw(loaded, new Refused(code, detail), now, out);
            case End.Postponed(var code, var detail, var pause) ->
                retry(loaded, new Refused(code, detail), pause, now, out);
            case End.Blocked(var code, var detail) -> runs.block(loaded, new Refused(code, detail), out);
            case End.Undone(var error) -> runs.end(loaded, failOrRefuse(loaded, error), error, null, now, out);
            case End.Unreachable(var detail) -> {
                var uncounted = loaded.run.starting(loaded.run.attempts() - 1, loaded.run.fingerprint());
                var pause = UNREACHABLE_PAUSE.plusMillis((long) (jitter.getAsDouble() * 1000));
                runs.retry(loaded, uncounted, new Refused(Code.UNREACHABLE, detail), now.plus(pause), out);
            }
        }
    }

    private void threw(LoadedRun loaded, Refused error, Instant now, Out out) {
        var rule = model.get().ruleOf(loaded.run);
        var retry = rule == null ? Retry.DEFAULT : rule.options().retry();
        // A compensation is retried after any error: nothing else would reverse the run's effects.
        var isFinal = loaded.compensationMarker() == null && Refusals.areFinal(error.code(), answers(loaded));
        if (isFinal || loaded.run.attempts() >= retry.attempts()) {
            failed(loaded, error, now, out);
            return;
        }
        retry(loaded, error, retry.pause(loaded.run.attempts()), now, out);
    }

    private void retry(LoadedRun loaded, Refused error, Duration least, Instant now, Out out) {
        var rule = model.get().ruleOf(loaded.run);
        var pause = least.toMillis();
        pause += (long) (pause * jitter.getAsDouble() / 2);
        if (rule != null && rule.options().inOrder()) {
            pause = Math.min(pause, MAX_IN_ORDER_PAUSE.toMillis());
        }
        runs.retry(loaded, loaded.run, error, now.plusMillis(pause), out);
    }

    /** Handles a permanent failure. */
    private void failed(LoadedRun loaded, Refused error, Instant now, Out out) {
        var marker = loaded.compensationMarker();
        if (marker != null) {
            runs.end(loaded, Input.FAIL, compensationFailed(Undo.error(marker), error), null, now, out);
        } else if (loaded.hasUndos() && Undo.follows(error)) {
            beginCompensation(loaded, error, now, out);
        } else {
            runs.end(loaded, failOrRefuse(loaded, error), error, null, now, out);
        }
    }

    /**
     * Lets a branch that its parent has stopped begin or finish its compensation, and returns whether it has one. No
     * operator has decided to leave its effects.
     */
    boolean compensatesIfStopped(LoadedRun loaded, Instant now, Out out) {
        if (!loaded.hasUndos() || !Branches.isStopped(loaded.run)) {
            return false;
        }
        loaded.run = loaded.run.uncancelled();
        var marker = loaded.compensationMarker();
        if (marker == null) {
            beginCompensation(loaded, Branches.NOT_NEEDED, now, out);
        } else {
            runs.retry(loaded, loaded.run.starting(0, loaded.run.fingerprint()), Undo.error(marker), now, out);
        }
        return true;
    }

    private Input failOrRefuse(LoadedRun loaded, Refused error) {
        if (Code.BRANCH_STOPPED.is(error.code())) {
            return Input.CANCEL;
        }
        return Refusals.isAnswer(error.code(), answers(loaded)) ? Input.REFUSE : Input.FAIL;
    }

    // The run of a row has no caller to answer. The caller of a branch's parent waits for the branch.
    private boolean answers(LoadedRun loaded) {
        var rule = model.get().ruleOf(loaded.run);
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
    private void beginCompensation(LoadedRun loaded, Refused error, Instant now, Out out) {
        var marker = Undo.begun(loaded.nextStep(), loaded.firstOpen(), error, now);
        out.event(new ShardEvent.Stepped(loaded.run.id(), List.of(marker)));
        runs.retry(loaded, loaded.run.starting(0, loaded.run.fingerprint()), error, now, out);
    }
}
