package kontor.testkit;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.guard.Guard;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.EachPage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.RecordedAttempt.Stop;
import org.jspecify.annotations.Nullable;

/** Replays the run of {@code kontor export --run}, after its branches. */
final class RunReplay {
    private final BusinessCode code;
    private final Model model;
    private final RehearsalProvisions given;
    private final Set<String> named;
    private final Set<String> executed = ConcurrentHashMap.newKeySet();
    private final ExportFile export;

    RunReplay(BusinessCode code, RehearsalProvisions given, Set<String> named, Path file) {
        this.code = code;
        this.model = code.model();
        this.given = given;
        this.named = named;
        this.export = new ExportFile(file, given.files);
        if (export.asked().isEmpty()) {
            throw new KontorException(
                    Code.EXPORT_FILE_UNUSABLE,
                    file.toAbsolutePath() + " has no run to replay; write it with kontor export --run ID");
        }
    }

    /** Returns the end of the first run; a file may hold several exports. */
    Replayed replay() {
        var ends = export.asked().stream().map(run -> replay(run, true)).toList();
        var unused =
                named.stream().filter(name -> !executed.contains(name)).sorted().toList();
        if (!unused.isEmpty()) {
            throw new AssertionError(
                    "the step '" + unused.getFirst() + "' was not executed, because the replay has reached"
                            + " no step of that name without a recorded outcome: " + ends.getFirst());
        }
        var end = ends.getFirst();
        boolean lacksArguments = export.runs().stream()
                .flatMap(run -> run.steps().stream())
                .anyMatch(step -> StepKind.of(step).isOwnCode() && StepArguments.of(step) == null);
        return lacksArguments
                ? new Replayed(
                        end.ending(),
                        end.result(),
                        end.description()
                                + "; some steps were recorded without their arguments, and are compared only by name")
                : end;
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
        var replayed = export.withParents(new OpenRun(run, recorded.message(), withoutFailedStep(run, steps)));
        return new ReplayVerdict(model, replayed, mustPass, awaitsBranches).on(attempt(replayed));
    }

    private Stop attempt(OpenRun open) {
        var rule = model.rule(open.run().rule());
        if (rule == null) {
            throw new AssertionError("run " + open.run().id() + " belongs to the rule "
                    + open.run().rule()
                    + ", which the rehearsed businesses do not have; pass its business to rehearse(...)");
        }
        code.outsideCalls().stream()
                .filter(call -> call.reach() != null && rule.name().equals(call.rule()))
                .findFirst()
                .ifPresent(call -> {
                    throw new AssertionError(
                            "the replay would repeat a call that is outside a step; remove it for this test: " + call);
                });
        var keys = failureOfKeys(model, open);
        return keys != null
                ? new Stop.Failed(keys)
                : given.during(provided -> RecordedAttempt.of(
                        model, open, provided.with(given.databases.requiredBy(_ -> true)), this::executes));
    }

    private boolean executes(String name) {
        if (named.contains(name)) {
            executed.add(name);
        }
        return named.contains(name);
    }

    /** Calls the functions of the flow control of a run that has failed in one of them. Returns null if they succeed. */
    static @Nullable Refused failureOfKeys(Model model, OpenRun open) {
        var error = open.run().error();
        var rule = model.rule(open.run().rule());
        try {
            if (rule != null && error != null && Code.FLOW_KEY_FAILED.is(error.code())) {
                var _ = RunKeys.of(model, rule, open.message(), Guard.INLINE);
            }
            return null;
        } catch (Guard.Failure e) {
            return RunKeys.error(e);
        }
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

    /** A step that has refused, or used up its attempts, has an outcome. If it has ended the run and is named, the record ends before it. */
    private List<StepRecord> withoutFailedStep(RunRecord run, List<StepRecord> steps) {
        var last = steps.isEmpty() ? null : steps.getLast();
        boolean isExecuted = last != null
                && run.error() != null
                && last.outcome() instanceof Refused
                && StepKind.of(last).isOwnCode()
                && named.contains(last.target());
        return isExecuted ? steps.subList(0, steps.size() - 1) : steps;
    }
}
