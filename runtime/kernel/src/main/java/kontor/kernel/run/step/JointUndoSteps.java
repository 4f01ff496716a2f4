package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.KontorException;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Branching;
import kontor.sdk.words.CompletedBranches;

/** The parent's steps for branches and rows that are compensated together with it. They count as one {@code undo} before their call. */
public final class JointUndoSteps {
    private JointUndoSteps() {}

    /** The same for branches, which the rule's guarantees decide about if the author has not. */
    static void register(Branching options, Steps steps) {
        boolean isJoint = !options.isChosen()
                && !options.join().leavesOthers()
                && steps.has(Guarantee.UNDO_BRANCHES)
                && takes(StepKind.UNDO_BRANCHES, steps);
        register(isJoint ? CompletedBranches.UNDO_WITH_PARENT : options.completed(), steps);
    }

    /** The same for the branches of {@code scope} and {@code together}, whose compensations count like the run's own in every edition. */
    static void registerIfNeeded(Steps steps) {
        register(
                takes(StepKind.UNDO_BRANCHES, steps) ? CompletedBranches.UNDO_WITH_PARENT : CompletedBranches.KEEP,
                steps);
    }

    /** Waits until the stopped body of a scope has ended. Even if it has no compensation, its command may have one. */
    static void awaitBody(int step, Steps steps) {
        if (!steps.journal().compensations().isCompensating()) {
            compensate(JointUndo.ofStopped(step, List.of(0)), steps);
        }
    }

    /** Waits until the branches that a step has stopped have ended, and with that their compensations. */
    static void awaitStopped(int step, List<Integer> items, Steps steps) {
        var journal = steps.journal();
        if (!items.isEmpty() && !journal.compensations().isCompensating() && takes(StepKind.BRANCHES_UNDONE, steps)) {
            compensate(JointUndo.ofStopped(step, items), steps);
        }
    }

    /** Whether the next step is one that only branches with compensations need. The record goes first, because a release may add or remove these. */
    private static boolean takes(StepKind kind, Steps steps) {
        return steps.journal().recordedAt(steps.journal().next()) instanceof StepRecord recorded
                ? kind.is(recorded)
                : steps.mayUndoInBranch();
    }

    /** Registers the compensation of the child runs that the next step starts, if the author has chosen that. */
    public static void register(CompletedBranches completed, Steps steps) {
        var journal = steps.journal();
        // Inside an undo, they can have no compensations.
        if (completed == CompletedBranches.UNDO_WITH_PARENT
                && !journal.compensations().isCompensating()) {
            journal.compensations().placeCarried();
            var recorded = journal.recordedAt(journal.next());
            steps.undo(StepKind.UNDO_BRANCHES, () -> {
                if (recorded != null && StepKind.UNDO_BRANCHES.is(recorded)) {
                    compensate(JointUndo.of(recorded), steps);
                }
            });
        }
    }

    /** Lets a batch compensate the child runs that it started before the line-up at the next step. */
    static void carryOver(Ticket ticket, Steps steps) {
        for (var branches : JointUndo.pending(ticket.steps())) {
            if (branches.pages() > 0 && branches.step() < steps.journal().next()) {
                steps.journal().compensations().carry(() -> compensate(branches, steps));
            }
        }
    }

    /** Lets the compensation of a cancelled run begin by waiting for the branches or rows that no registration covers. */
    public static void awaitStoppedInCompensation(Steps steps) {
        steps.journal().compensations().awaitStoppedWith(stopped -> compensate(stopped, steps));
    }

    private static void compensate(JointUndo branches, Steps steps) {
        var request = Json.object().put("step", branches.step());
        var summary = steps.suspend(
                StepKind.BRANCHES_UNDONE, "", request, step -> new RunHost.Suspension.UndoBranches(step, branches));
        // They have used up their own attempts, so the parent makes no more.
        if (summary.path("failed").asLong() > 0) {
            steps.journal()
                    .finish(new RunHost.End.Stopped(
                            Code.BRANCHES_NOT_UNDONE,
                            summary.path("failed") + " of the branches or rows of step " + branches.step()
                                    + " could not be compensated" + named(summary)
                                    + "; to go on without one, cancel it"));
        }
    }

    /** Throws if rows that stand or fall together have not all completed. */
    public static void requireRows(CompletedBranches completed, JsonNode summary) {
        long failed = summary.path("failed").asLong();
        if (completed == CompletedBranches.UNDO_WITH_PARENT && failed > 0) {
            throw new KontorException(
                    Code.ROWS_FAILED,
                    failed + " of " + (failed + summary.path("completed").asLong()) + " rows did not complete"
                            + named(summary) + "; remove the cause, and retry this run, which visits all rows again");
        }
    }

    static String named(JsonNode summary) {
        var runs = summary.path("failures")
                .valueStream()
                .filter(one -> !one.path("run").asText().isEmpty())
                .map(one ->
                        one.path("code").asText() + " in run " + one.path("run").asText())
                .toList();
        return runs.isEmpty() ? "" : ": " + String.join(", ", runs);
    }
}
