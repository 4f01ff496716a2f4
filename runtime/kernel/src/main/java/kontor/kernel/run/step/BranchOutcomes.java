package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.Limits;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.run.BranchPlan;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Branches.Stop;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.Refusals;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.run.replay.Excerpts;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.sdk.KontorException;
import kontor.sdk.Refusal;
import kontor.sdk.Retry;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The outcomes of the branches of one step, as the parent has recorded them, and the exception that follows from them. */
final class BranchOutcomes {
    /** The pauses between two looks at branches that an operator has retried. */
    private static final Retry LOOKS = new Retry(Integer.MAX_VALUE, Duration.ofSeconds(1), Duration.ofHours(1));

    private final BranchCall<?, ?> call;
    private final BranchPlan plan;
    private final JsonNode summary;
    private final boolean answers;
    private final RunHost host;
    private final Steps steps;

    /** By item, in the order of their ends. */
    private final Map<Integer, Ended> ended = new LinkedHashMap<>();

    private boolean hasDecider;

    private record Ended(int item, String run, Outcome outcome) {
        Refused error() {
            return (Refused) outcome;
        }
    }

    /** Takes the steps that follow the one with this summary. */
    BranchOutcomes(
            BranchCall<?, ?> call, BranchPlan plan, JsonNode summary, boolean answers, RunHost host, Steps steps) {
        this.plan = plan;
        this.call = call;
        this.summary = summary;
        this.answers = answers;
        this.host = host;
        this.steps = steps;
        for (var step : steps.journal().takeFollowing(StepKind.BRANCH)) {
            put(Integer.parseInt(step.target()), Branches.runOf(step), Objects.requireNonNull(step.outcome()));
        }
    }

    private void put(int item, String run, Outcome outcome) {
        // The losers of a first(...) decide nothing, and a task that has expired does not hide a sibling's answer.
        if (outcome instanceof Done(var result)
                && result.has(WaitKey.DECIDED_BY)
                && (call.kind() == StepKind.ALL || firstResult() == null)
                && (!hasDecider || result.hasNonNull(WaitKey.DECIDED_BY))) {
            steps.decided(result);
            hasDecider = true;
        }
        ended.put(item, new Ended(item, run, outcome));
    }

    /** Returns null for a branch that has not completed. */
    @Nullable
    JsonNode result(int item) {
        var one = ended.get(item);
        return one != null && one.outcome() instanceof Done(var result) ? result : null;
    }

    @Nullable
    JsonNode firstResult() {
        return ended.keySet().stream()
                .map(this::result)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    List<String> runs() {
        return ended.values().stream().map(Ended::run).toList();
    }

    /** Returns the items whose branches may have been under way when the step ended. */
    List<Integer> stopped() {
        return IntStream.range(0, Math.min(plan.count(), ended.size() + plan.atOnce()))
                .filter(item -> !ended.containsKey(item))
                .boxed()
                .toList();
    }

    private List<Ended> failures() {
        return ended.values().stream()
                .filter(one -> one.outcome() instanceof Refused)
                .sorted(Comparator.comparingInt(Ended::item))
                .toList();
    }

    // --- exceptions

    /** Throws if outcomes were dropped for their size. */
    void requireComplete() {
        if (summary.path(Branches.STOPPED).asText().equals(Json.wireName(Stop.RESULTS_TOO_LARGE))) {
            throw new KontorException(
                    Code.INVALID_BRANCHES,
                    "the results of " + call.title() + " have more than " + Limits.BRANCH_RESULTS + " bytes after "
                            + ended.size() + " of " + call.items().size()
                            + " branches, and the others were stopped; let each branch store its data, and return an id");
        }
    }

    private boolean hasEnough() {
        return ended.size() - failures().size() >= plan.needed();
    }

    /** Whether an operator's retry of the failed branches could give enough results. Those that were stopped give none. */
    private boolean mayRecover() {
        return ended.size() >= plan.needed();
    }

    void requireEnough() {
        if (!hasEnough()) {
            if (!summary.path(Branches.STOPPED).asText().equals(Json.wireName(Stop.FAILURE))) {
                requireInTime();
            }
            lookAgain();
        }
        if (!hasEnough()) {
            throw failure();
        }
    }

    /** The same for a scope. Its body may have found the cancellation by itself, and a final error of the body keeps its code. */
    void requireEnoughOrCancelled() {
        if (!isBodyCancelled()) {
            lookAgain();
        }
        if (!hasEnough() && !isBodyCancelled()) {
            var error = failures().getFirst().error();
            throw isRefusal(error) || !Refusals.areFinal(error.code(), false) || Code.PERSON_FORGOTTEN.is(error.code())
                    ? failure()
                    : error.thrown();
        }
    }

    /** Throws for the body of a scope that had refused or failed, and was still compensating when it was stopped. */
    void requireLateBody(String run) {
        ended.clear();
        readAgain(new Ended(0, run, Outcome.CANCELLED));
        requireEnoughOrCancelled();
    }

    private boolean isBodyCancelled() {
        return ended.get(0) instanceof Ended body
                && body.outcome() instanceof Refused error
                && Cancellations.isReason(error);
    }

    private void requireInTime() {
        int late = call.items().size() - ended.size();
        if (late > 0) {
            throw new KontorException(
                    Code.BRANCHES_TIMED_OUT,
                    late + " of " + call.items().size() + " branches of " + call.title()
                            + " had not ended at its timeout, and were stopped; allow more time, catch this, or"
                            + " continue without them by using atOnce(n).timeout(…).partial()");
        }
    }

    // By item, not by time: the same branches give the same exception. A failure needs attention, so it goes first.
    private KontorException failure() {
        var failures = failures();
        var failed = failures.stream().filter(one -> !isRefusal(one.error())).findFirst();
        if (failed.isEmpty()) {
            var refused = failures.getFirst().error();
            return Code.REFUSED_BY_RULE.is(refused.code()) ? new Refusal(refused.detail()) : refused.thrown();
        }
        var error = failed.get().error();
        return new KontorException(
                Code.BRANCHES_FAILED,
                (plan.others() == BranchPlan.Others.STOPPED_WITH_COMMANDS
                                ? "the body of " + call.title()
                                : failures.size() + " of " + call.items().size() + " branches of " + call.title()
                                        + " did not complete; item "
                                        + failed.get().item())
                        + " has ended with " + error.code() + " ("
                        + Excerpts.brief(error.detail()) + ") in run "
                        + failed.get().run()
                        + (mayRecover()
                                ? ". Remove the cause, and retry this run"
                                : ". The others were stopped: remove the cause, and send the message again"));
    }

    private boolean isRefusal(Refused error) {
        return Refusals.isAnswer(error.code(), answers) && !Code.PERSON_FORGOTTEN.is(error.code());
    }

    // --- branches that an operator has retried

    // The last look is a read, so a manual retry of this run repeats it.
    private void lookAgain() {
        int pauses = 0;
        while (!hasEnough() && mayRecover()) {
            var failures = failures();
            var request = Json.object();
            failures.forEach(one -> request.withArrayProperty(Branches.RUNS).add(one.run()));
            var seen = Values.done(steps.read(StepKind.FAILURES, "", request, _ -> new Done(look(failures))));
            if (seen.has("changed")) {
                seen.get("changed").forEach(item -> readAgain(Objects.requireNonNull(ended.get(item.asInt()))));
            } else if (seen.has("retried")) {
                steps.sleep(steps.deadline(LOOKS.pause(++pauses)));
            } else {
                if (seen.has(WaitKey.DECIDED_BY)) {
                    steps.decided(seen);
                }
                return;
            }
        }
    }

    private JsonNode look(List<Ended> failures) {
        var seen = Json.object();
        for (var one : failures) {
            var run = StoreRefusal.await(host, stored(one)).orElse(null);
            if (run != null && !hasOutcome(run)) {
                seen.withArrayProperty("retried").add(one.item());
            } else if (run != null && !Branches.outcome(run).equals(one.outcome())) {
                seen.withArrayProperty("changed").add(one.item());
            }
        }
        // An error cannot name a decider, so the steps of the branch have to.
        StoreRefusal.await(host, host.store().parked(failures.getFirst().run())).stream()
                .flatMap(branch -> branch.steps().reversed().stream())
                .map(BranchOutcomes::decision)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(last -> seen.set(WaitKey.DECIDED_BY, last.get(WaitKey.DECIDED_BY)));
        return seen;
    }

    private static @Nullable JsonNode decision(StepRecord step) {
        if (!(step.outcome() instanceof Done(var value))) {
            return null;
        }
        return switch (StepKind.of(step)) {
            case NEXT -> WaitKey.isAboutTask(step.target(), step.request(), value) ? value : null;
            case BRANCH, FAILURES -> value.has(WaitKey.DECIDED_BY) ? value : null;
            default -> null;
        };
    }

    private static boolean hasOutcome(RunRecord branch) {
        return branch.state().ended() || branch.awaitsParent();
    }

    private void readAgain(Ended before) {
        steps.journal().exemptNext();
        var outcome = steps.read(
                StepKind.BRANCH,
                Integer.toString(before.item()),
                Branches.naming(before.run()),
                _ -> StoreRefusal.await(host, stored(before))
                        .filter(BranchOutcomes::hasOutcome)
                        .map(Branches::outcome)
                        .orElse(before.outcome()));
        put(before.item(), before.run(), outcome);
    }

    private CompletionStage<Optional<RunRecord>> stored(Ended branch) {
        return host.store().parked(branch.run(), -1).thenApply(found -> found.map(active -> active.run()));
    }
}
