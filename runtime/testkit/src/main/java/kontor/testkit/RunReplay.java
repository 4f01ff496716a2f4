package kontor.testkit;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.guard.Guard;
import kontor.kernel.model.Model;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.EachPage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.RecordedAttempt.Stop;

/** Replays the run of {@code kontor export --run}, after its branches. */
final class RunReplay {
    private final Model model;
    private final Provisions provisions;
    private final Set<String> executed;
    private final ExportFile export;

    RunReplay(Model model, Provisions provisions, Set<String> executed, Path file) {
        this.model = model;
        this.provisions = provisions;
        this.executed = executed;
        this.export = new ExportFile(file);
        if (export.runs().isEmpty()) {
            throw new KontorException(
                    Code.EXPORT_FILE_UNUSABLE,
                    file.toAbsolutePath() + " has no run; write it with kontor export --run ID");
        }
    }

    Replayed replay() {
        return replay(export.runs().iterator().next(), true);
    }

    /** {@code mustPass} is false for a branch that may fail as it did, because its parent has continued without it. */
    private Replayed replay(OpenRun recorded, boolean mustPass) {
        var run = recorded.run();
        var steps = lastPass(recorded.steps());
        var blocking = run.error() == null ? List.<String>of() : Branches.toRetry(steps);
        var branches = export.runs().stream()
                .filter(one -> EachPage.isBranch(one.message())
                        && EachPage.parentOf(one.run()).equals(run.id()))
                .toList();
        for (var branch : branches) {
            var _ = replay(
                    branch,
                    mustPass
                            && (!run.state().ended()
                                    || blocking.contains(branch.run().id())));
        }
        boolean awaitsBranches = !blocking.isEmpty()
                && branches.stream().map(one -> one.run().id()).toList().containsAll(blocking);
        var replayed = export.withParents(new OpenRun(run, recorded.message(), withoutGivenUp(steps)));
        return new ReplayVerdict(model, replayed, mustPass, awaitsBranches).on(attempt(replayed));
    }

    private Stop attempt(OpenRun open) {
        var rule = model.rule(open.run().rule());
        if (rule == null) {
            throw new AssertionError("run " + open.run().id() + " belongs to the rule "
                    + open.run().rule()
                    + ", which the rehearsed businesses do not have; pass its business to rehearse(...)");
        }
        var error = open.run().error();
        try {
            if (error != null && Code.FLOW_KEY_FAILED.is(error.code())) {
                var _ = RunKeys.of(model, rule, open.message(), Guard.INLINE);
            }
        } catch (Guard.Failure e) {
            return new Stop.Failed(RunKeys.error(e));
        }
        return RecordedAttempt.of(model, open, provisions, executed);
    }

    /** A compensated run would start again behind its record, as after a retry. The steps that led to the failure are before it. */
    private static List<StepRecord> lastPass(List<StepRecord> steps) {
        var marker = steps.reversed().stream()
                .filter(StepKind.UNDONE::is)
                .findFirst()
                .orElse(null);
        return marker == null || steps.getLast().index() >= Undo.next(marker)
                ? steps
                : steps.stream().filter(step -> step.index() < marker.index()).toList();
    }

    /** A step that has used up its attempts has an outcome. If it is to be executed, the record ends before that. */
    private List<StepRecord> withoutGivenUp(List<StepRecord> steps) {
        return steps.reversed().stream()
                .filter(step -> step.hasGivenUp() && executed.contains(step.target()))
                .findFirst()
                .map(failed -> steps.stream()
                        .filter(step -> step.index() < failed.index())
                        .toList())
                .orElse(steps);
    }
}
