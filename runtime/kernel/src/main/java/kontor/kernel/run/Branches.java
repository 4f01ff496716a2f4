package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/**
 * The records that {@code all} and {@code first} leave. The step has the items. A step for each branch that has ended
 * follows it, in the order of their ends, so the results last as long as the run that needs them. Internal to the
 * runtime.
 */
public final class Branches {
    /** The member of a branch's result that has the author's value. */
    @ApiStatus.Internal
    public static final String VALUE = "value";

    /** The member of a summary that says why branches were left unfinished. */
    @ApiStatus.Internal
    public static final String STOPPED = "stopped";

    @ApiStatus.Internal
    public static final String RUNS = "runs";

    /** The error with which a branch that is no longer needed runs its compensations. */
    public static final Refused NOT_NEEDED = new Refused(
            Code.BRANCH_STOPPED, "another branch was first, or the time was over; this one was stopped and undone");

    /** The member of a branch's result which says that it stays in effect if its parent has not waited for it. */
    @ApiStatus.Internal
    public static final String LEFT = "left";

    private static final String STOPPER = "run ";

    private Branches() {}

    /** Why a step has ended while branches were under way. */
    public enum Stop {
        FIRST_RESULT,
        TIMEOUT,
        RESULTS_TOO_LARGE,
        FAILURE
    }

    /** Whether a step starts branches. */
    public static boolean begin(StepRecord step) {
        return StepKind.ALL.is(step) || StepKind.FIRST.is(step);
    }

    /** Returns the number of branches that a step starts. */
    public static int count(StepRecord step) {
        return step.request().path(BranchPlan.ITEMS).size();
    }

    /** Marks the summary of a step that has not waited for all its branches. */
    public static JsonNode stopped(ObjectNode summary, Stop why) {
        return summary.put(STOPPED, Json.wireName(why));
    }

    /** Whether a run is a branch that has returned a value. */
    public static boolean hasResult(RunRecord run) {
        return run.row() != null && run.result() != null && run.result().has(VALUE);
    }

    /** Whether a branch has completed without a value, which says nothing about any person. */
    public static boolean isEmpty(Outcome outcome) {
        return outcome instanceof Done(var result) && result.path(VALUE).isNull();
    }

    /** Returns the outcome of a branch that has ended. */
    public static Outcome outcome(RunRecord branch) {
        if (branch.state() == RunState.COMPLETED || branch.awaitsParent()) {
            return new Done(Json.of(branch.result()));
        }
        return branch.error() == null
                ? new Refused(Code.ANSWER_CANCELLED, "the branch was cancelled")
                : branch.error().withoutStackTrace();
    }

    /** Returns the step that gives the outcome of a branch to its parent. */
    public static StepRecord ended(int index, int item, String run, Outcome outcome, Instant from, Instant until) {
        return new StepRecord(
                index, StepKind.BRANCH.word(), Integer.toString(item), "", naming(run), outcome, from, until, 1);
    }

    @ApiStatus.Internal
    public static JsonNode naming(String run) {
        return Json.object().put("run", run);
    }

    /** Returns the run of the branch whose outcome a step has. */
    public static String runOf(StepRecord ended) {
        return ended.request().path("run").asText();
    }

    /** Returns the name under which a run cancels the branches that it no longer needs. */
    public static String stopper(String run) {
        return STOPPER + run;
    }

    /** Whether a child run was cancelled by a run above it, and by no operator. */
    public static boolean isStopped(RunRecord run) {
        return run.isCancelling()
                && run.operations().stream()
                        .filter(one -> one.operation() == Operation.CANCEL)
                        .allMatch(one -> isStopper(run, one));
    }

    /** Whether one cancellation of a child run comes from a run above it. */
    public static boolean isStopper(RunRecord run, OperationRecord cancellation) {
        return run.row() != null
                && cancellation.by() != null
                && cancellation.by().startsWith(STOPPER);
    }

    /** Returns the runs of the branches that have ended a run with these steps: its retry needs theirs. */
    public static List<String> toRetry(List<StepRecord> steps) {
        return steps.reversed().stream()
                .dropWhile(
                        step -> !StepKind.FAILURES.is(step) && StepKind.of(step).repeated() == StepKind.Repeated.ALWAYS)
                .limit(1)
                .filter(StepKind.FAILURES::is)
                .flatMap(step -> step.request().path(RUNS).valueStream())
                .map(JsonNode::asText)
                .toList();
    }
}
