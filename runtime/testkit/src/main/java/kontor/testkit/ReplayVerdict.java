package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.flow.MergedRun;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.Rereading;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.sdk.spi.Code;
import kontor.testkit.RecordedAttempt.Stop;
import kontor.testkit.Replayed.Ending;
import org.jspecify.annotations.Nullable;

/** Compares the end of a replay with the recorded run. A replay must not pass while it has only stopped short of the run's failure. */
final class ReplayVerdict {
    /** The errors that a rule's own code causes, or its release. Any other arises in a step. */
    private static final Set<String> OF_CODE = Code.ids(
            Code.RULE_THREW,
            Code.REFUSED_BY_RULE,
            Code.BODY_MISFIT,
            Code.STALLED,
            Code.FLOW_KEY_FAILED,
            Code.REPLAY_DIFFERS,
            Code.CHANGED_DURING_STEP,
            Code.RELEASE_OUTDATED,
            Code.CANCELLED_WITH_UNDO,
            Code.BRANCH_STOPPED);

    private final Model model;
    private final OpenRun open;
    private final RunRecord run;
    private final boolean mustPass;
    private final boolean awaitsBranches;

    /** {@code awaitsBranches} is true if the run has failed because of branches, whose replays have passed. */
    ReplayVerdict(Model model, OpenRun open, boolean mustPass, boolean awaitsBranches) {
        this.model = model;
        this.open = open;
        this.run = open.run();
        this.mustPass = mustPass;
        this.awaitsBranches = awaitsBranches;
    }

    Replayed on(Stop stop) {
        var newer =
                run.result() == null ? "" : run.result().path("supersededBy").asText();
        if (MergedRun.supersededBy(newer).equals(run.result())) {
            throw failure("was superseded by a newer message; export the run " + newer, null);
        }
        if (MergedRun.joinedBy(run.result()) instanceof String open) {
            throw failure("has left its event to an open run; export the run " + open, null);
        }
        return switch (stop) {
            case Stop.Differs(var reason, int index, var place) -> {
                if (!isRepeatedByRetry(index)) {
                    throw differs(reason, place);
                }
                yield passed(Ending.CONTINUES, null, "first differs in a step that a retry executes again: " + reason);
            }
            case Stop.Compensated(var error) ->
                passed(
                        Ending.COMPENSATED,
                        null,
                        "is compensated, and then ends with its original error " + error.code() + ": "
                                + error.detail());
            case Stop.InBatch(var leader) ->
                throw failure(
                        "has no steps of its own to replay: its batch was executed by the run " + leader
                                + ", which had been deleted at the time of the export",
                        null);
            case Stop.Failed(var error) -> failed(error);
            case Stop.Returned(var value) -> returned(value);
            case Stop.Reached next -> reached(next);
        };
    }

    private boolean isRepeatedByRetry(int index) {
        return (run.state() == RunState.FAILED || run.state() == RunState.REFUSED)
                && Rereading.forget(open.steps(), run.startedAt()).stream().anyMatch(step -> step.index() == index);
    }

    /** Fails if the rule refuses in other words than it did. Its caller reads them, whereas Kontor's own texts vary between versions. */
    private void requireSameRefusal(Refused error) {
        var was = run.error();
        if (was != null
                && Code.REFUSED_BY_RULE.is(was.code())
                && was.code().equals(error.code())
                && !was.detail().equals(error.detail())) {
            throw differs("it was refused with \"" + was.detail() + "\", now with \"" + error.detail() + "\"", null);
        }
    }

    private Replayed failed(Refused error) {
        requireSameRefusal(error);
        boolean isSame = run.error() != null && run.error().code().equals(error.code());
        if (isSame && awaitsBranches) {
            return passed(Ending.CONTINUES, null, "continues when its branches are retried, whose replays have passed");
        }
        if (isSame && !mustPass) {
            return passed(Ending.CONTINUES, null, "fails as it did, without failing its parent");
        }
        if (isSame && run.state() == RunState.REFUSED && Refusals.isAnswer(error.code(), true)) {
            return passed(Ending.REFUSED, null, "is refused as it was: " + error.detail());
        }
        var advice = Code.STEP_GAVE_UP.is(error.code())
                ? "\nThis is the step's recorded failure. To execute its body, pass its name: replay(file, \""
                        + nameOfGivenUp() + "\")"
                : Code.NO_SUCH_FILE.is(error.code()) ? "\nAn export has the contents of at most 32 MiB of files." : "";
        throw failure("fails with " + error.code() + ": " + error.detail() + advice, error.stackTrace());
    }

    private String nameOfGivenUp() {
        return open.steps().reversed().stream()
                .filter(StepRecord::hasGivenUp)
                .map(StepRecord::target)
                .findFirst()
                .orElse("name");
    }

    private Replayed returned(JsonNode value) {
        var error = run.error();
        if (error != null && Code.ROWS_FAILED.is(error.code())) {
            throw failure(
                    "has failed because of its rows, whose runs you export by their own ids: " + error.detail(), null);
        }
        var now = comparable(value);
        if (run.state() == RunState.COMPLETED && !Equivalence.test(comparable(Json.of(run.result())), now)) {
            throw differs("its result was " + Json.text(Json.of(run.result())) + ", now it is " + Json.text(now), null);
        }
        return passed(Ending.COMPLETED, value, "completes");
    }

    private JsonNode comparable(JsonNode result) {
        if (run.row() != null) {
            return result.has(Branches.VALUE) ? result.get(Branches.VALUE) : result;
        }
        var verb = model.verb(run.type());
        return verb == null || verb.reply() == null
                ? result
                : verb.withoutSecrets(Translation.known(verb.reply(), result));
    }

    private Replayed reached(Stop.Reached next) {
        var step = "step " + next.index() + " (" + (next.kind().word() + " " + next.target()).strip() + ")";
        if (run.state() == RunState.COMPLETED && !next.afterExecution()) {
            throw differs("it had completed, now the code continues with " + step, next.place());
        }
        if (mustPass && !next.afterExecution() && hasFailedInNextStep()) {
            var error = Objects.requireNonNull(run.error());
            var advice = next.kind().isOwnCode()
                    ? "To execute its body, with any calls that it makes: replay(file, \"" + next.target() + "\")"
                    : "To continue the run in a rehearsal, with rows and stubs of your choice: resuming(file)";
            throw failure(
                    "stops before " + step
                            + ", so it cannot show whether the run still fails. At or after this step, it had failed with "
                            + error.code() + ": " + error.detail() + "\n" + advice,
                    error.stackTrace() == null ? next.place() : error.stackTrace());
        }
        return passed(Ending.CONTINUES, null, "fits its record, and continues with " + step);
    }

    private boolean hasFailedInNextStep() {
        var error = run.error();
        var last = open.steps().isEmpty() ? null : open.steps().getLast();
        // The body of a step can fail with this code, too.
        boolean isMisfitInBody = error != null
                && Code.BODY_MISFIT.is(error.code())
                && last != null
                && last.outcome() == null
                && StepKind.of(last).isOwnCode();
        if (error == null || (OF_CODE.contains(error.code()) && !isMisfitInBody) || awaitsBranches) {
            return false;
        }
        // The code has handled a recorded failure that it used to pass on.
        return last == null
                || !(last.outcome() instanceof Refused refused
                        && !StepKind.UNDOING.is(last)
                        && refused.code().equals(error.code()));
    }

    private Replayed passed(Ending ending, @Nullable JsonNode result, String how) {
        return new Replayed(ending, result, title() + " " + how);
    }

    private AssertionError differs(String reason, @Nullable String place) {
        return failure("differs from its record: " + reason, place);
    }

    private AssertionError failure(String what, @Nullable String stackTrace) {
        return new AssertionError(title() + " " + what + (stackTrace == null ? "" : "\n" + stackTrace + "\n"));
    }

    private String title() {
        return "run " + run.id() + " of " + run.rule();
    }
}
