package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a compensated run has left without an outcome. Its retry takes new steps with new keys, but no compensation has
 * reversed such a call, so the step that takes its place must know of it.
 */
final class AbandonedCalls {
    /** The calls of each pass through the body that was compensated, the latest pass first. */
    private final List<List<StepRecord>> passes = new ArrayList<>();

    private final List<Made> made = new ArrayList<>();

    private record Made(String target, String hash) {}

    AbandonedCalls(List<StepRecord> steps) {
        int from = 0;
        for (var marker : steps) {
            if (StepKind.UNDONE.is(marker)) {
                passes.addFirst(calls(steps, from, marker.index()));
                from = Undo.next(marker);
            }
        }
    }

    private static List<StepRecord> calls(List<StepRecord> steps, int from, int until) {
        return steps.stream()
                .filter(step -> StepKind.of(step).callsOutside() && step.index() >= from && step.index() < until)
                .toList();
    }

    /** Notes the body's next call, and returns the open step in whose place it is made, if there is one. */
    @Nullable
    StepRecord next(String target, String hash) {
        if (passes.isEmpty()) {
            return null;
        }
        var call = new Made(target, hash);
        StepRecord earlier = null;
        for (int pass = 0; earlier == null && pass < passes.size(); pass++) {
            earlier = counterpart(passes.get(pass), call);
        }
        made.add(call);
        return earlier != null && (earlier.outcome() == null || earlier.hasGivenUp()) ? earlier : null;
    }

    // By its request; if that has changed, as it does with a new id in it, by its place among the calls of its
    // operation.
    private @Nullable StepRecord counterpart(List<StepRecord> pass, Made call) {
        var alike = pass.stream()
                .filter(step -> step.target().equals(call.target()))
                .toList();
        return alike.stream()
                .filter(step -> step.hash().equals(call.hash()))
                .skip(made.stream().filter(call::equals).count())
                .findFirst()
                .or(() -> alike.stream()
                        .skip(made.stream()
                                .filter(one -> one.target().equals(call.target()))
                                .count())
                        .findFirst())
                .orElse(null);
    }
}
