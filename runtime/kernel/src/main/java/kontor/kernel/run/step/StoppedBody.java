package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.run.BranchPlan;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.WaitKey;
import kontor.kernel.run.replay.SeenMessages;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages that the body of a scope had used up when it was stopped or failed, so that the run does not receive them again. It has no result that
 * could name them. A message counts once an effect or a further wait has followed it; the last one stays for the run if the body did not get to handle it.
 */
final class StoppedBody {
    private static final String THROWN = "thrown";

    private final RunHost host;
    private final Steps steps;
    private final SeenMessages seen = new SeenMessages();

    /** Whether the body has ended by itself. What made it throw may be its last message, which must not come again. */
    private boolean hasThrown;

    private StoppedBody(RunHost host, Steps steps) {
        this.host = host;
        this.steps = steps;
    }

    /** What the body has left, as its scope has recorded it. */
    record Remains(JsonNode found, Steps steps) {
        /** Returns the run of the body if that has refused or failed; otherwise null. */
        @Nullable
        String thrown() {
            return found.path(THROWN).textValue();
        }

        void takeMessages() {
            steps.seen().takeFrom(found, steps::currentNameOf);
        }
    }

    /** Reads them, as a step, for the scope at an earlier step. */
    static Remains remains(int scope, RunHost host, Steps steps) {
        var found = steps.read(
                StepKind.RECEIVED, "", Json.object(), _ -> new Done(new StoppedBody(host, steps).read(scope)));
        return new Remains(Values.done(found), steps);
    }

    private JsonNode read(int scope) {
        var found = Json.object();
        MessageRuns.withSteps(EachPage.id(steps.runId(), scope, 0), host).forEach(body -> {
            var run = body.run();
            hasThrown = run.state() == RunState.FAILED || run.state() == RunState.REFUSED;
            if (hasThrown) {
                found.put(THROWN, run.id());
            }
            visit(body);
        });
        return seen.addTo(found);
    }

    private void visit(String page) {
        MessageRuns.withSteps(page, host).forEach(this::visit);
    }

    private void visit(ActiveRun branch) {
        var own = withoutCompensation(branch);
        var lastAct = own.reversed().stream().filter(StoppedBody::isAct).findFirst();
        for (var step : own) {
            boolean isHandled = hasThrown
                    || lastAct.filter(act -> step.index() < act.index()).isPresent();
            if (StepKind.ALL.is(step)) {
                visitBranches(branch.run().id(), step, isHandled);
            } else if (step.outcome() instanceof Done(var value) && !value.isNull()) {
                if (isHandled) {
                    take(step, value);
                } else if (StepKind.BRANCH.is(step)
                        && lastAct.filter(StepKind.FIRST::is).isPresent()) {
                    StoreRefusal.await(host, host.store().parked(Branches.runOf(step)))
                            .ifPresent(this::visit);
                }
            }
        }
    }

    // A run that an operator has retried to completion went on after its compensation.
    private static List<StepRecord> withoutCompensation(ActiveRun branch) {
        int end = branch.steps().stream()
                .filter(step -> StepKind.UNDOING.is(step) || StepKind.UNDONE.is(step))
                .filter(_ -> branch.run().state() != RunState.COMPLETED)
                .mapToInt(StepRecord::index)
                .max()
                .orElse(Integer.MAX_VALUE);
        return branch.steps().stream().filter(step -> step.index() < end).toList();
    }

    private static boolean isAct(StepRecord step) {
        return StepKind.of(step).hasEffect() || StepKind.NEXT.is(step) || StepKind.SLEEP.is(step);
    }

    /** The results of a call that the body has acted on name their messages, except for a stopped scope. */
    private void visitBranches(String parent, StepRecord call, boolean isHandled) {
        var plan = BranchPlan.of(call);
        if (!isHandled || call.outcome() == null || plan.others() == BranchPlan.Others.STOPPED_WITH_COMMANDS) {
            IntStream.range(0, plan.count()).forEach(item -> visit(EachPage.id(parent, call.index(), item)));
        }
    }

    private void take(StepRecord step, JsonNode value) {
        if (StepKind.NEXT.is(step)) {
            var matched = WaitKey.casesOf(step).get(WaitKey.whichOf(value));
            var id = value.get("id").asText();
            if (steps.waitFor(steps.currentNameOf(matched.type()), matched.where(), seen)
                            .receive(id, WaitKey.acceptedOf(value))
                    && WaitKey.isLeft(value)) {
                seen.putBack(id);
            }
        } else if (StepKind.BRANCH.is(step)) {
            seen.takeFrom(value, steps::currentNameOf);
        }
    }
}
