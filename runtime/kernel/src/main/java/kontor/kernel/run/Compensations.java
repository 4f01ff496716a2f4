package kontor.kernel.run;

import java.util.ArrayList;
import java.util.List;
import kontor.sdk.Lambdas.Task;
import org.jspecify.annotations.Nullable;

/** What a try has learnt about undoing, and whether it is at it. */
final class Compensations {
    private final @Nullable StepRecord marker;
    private final List<Task> registered = new ArrayList<>();
    private boolean begun;

    /** A try of a run with these steps of its own. */
    Compensations(List<StepRecord> steps) {
        marker = steps.stream()
                .filter(step -> step.kind().equals(Undo.BEGUN))
                .findFirst()
                .orElse(null);
    }

    /** Whether the body is only replayed to learn what is to be undone: no step is carried out. */
    boolean isReplaying() {
        return marker != null && !begun;
    }

    /** Whether undoing goes on. */
    boolean isCompensating() {
        return begun;
    }

    /** Whether a step of the body was not done when the run failed, whatever lies there by now. */
    boolean isBeyond(int step) {
        return marker != null && !begun && step >= Undo.open(marker);
    }

    void register(Task compensation) {
        registered.add(compensation);
    }

    int count() {
        return registered.size();
    }

    StepRecord marker() {
        if (marker == null) {
            throw new IllegalStateException("the run is not to be undone");
        }
        return marker;
    }

    /** Begins; answers the first step's index. */
    int begin() {
        begun = true;
        return marker().index() + 1;
    }

    /** Carries out what was registered, the last first. */
    void runAll() throws Exception {
        for (var one : registered.reversed()) {
            one.run();
        }
    }
}
