package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The compensations that an attempt has collected, and whether it is running them. */
public final class Compensations {
    private final @Nullable StepRecord marker;
    private final List<Task> registered = new ArrayList<>();
    private final List<Task> carried = new ArrayList<>();
    private final List<StepRecord> steps;
    private Consumer<JointUndo> awaitStopped = _ -> {};
    private boolean begun;

    /** Looks for the marker among the run's own steps, and among its parents' if an {@code undo} has started it. */
    Compensations(List<StepRecord> own, List<StepRecord> ofParents) {
        this.steps = markerIn(ofParents) == null ? own : ofParents;
        marker = markerIn(steps);
    }

    private static @Nullable StepRecord markerIn(List<StepRecord> steps) {
        for (var step : steps) {
            if (StepKind.UNDOING.is(step)) {
                return step;
            }
        }
        return null;
    }

    /** Whether the body is only replayed to collect the compensations: no step is carried out. */
    public boolean isReplaying() {
        return marker != null && !begun;
    }

    /** Whether the compensations are running. */
    public boolean isCompensating() {
        return begun;
    }

    /** Whether a step of the body was not done when the run failed, whatever is recorded at its index by now. */
    boolean isBeyond(int step) {
        return marker != null && !begun && step >= Undo.open(marker);
    }

    /** Whether the run has failed by stalling, and has registered no compensation from this step on. */
    boolean areAllOfStalledBody(int next) {
        return isReplaying() && Code.STALLED.is(Undo.error(marker()).code()) && !hasRegistrationFrom(next);
    }

    /** Whether the run has registered a compensation at this step or a later one. */
    boolean hasRegistrationFrom(int next) {
        return steps.stream()
                .anyMatch(step -> step.index() >= next && StepKind.of(step).registersUndo());
    }

    /** Whether the steps before a call of {@code each}, {@code all} or {@code first} belong to the run that compensates. */
    boolean collectsBefore(int call) {
        return marker != null && marker.index() < call;
    }

    /** Whether the compensation is that of a parent, and starts a branch or row at this step. */
    boolean leadsTo(int call) {
        return isReplaying() && call != Integer.MAX_VALUE && collectsBefore(call);
    }

    /** Whether the run has registered one so far. */
    public boolean hasAny() {
        return !registered.isEmpty();
    }

    void register(Task compensation) {
        registered.add(compensation);
    }

    /** Takes a compensation from an earlier line-up of a batch. It counts as the latest until it is placed. */
    public void carry(Task compensation) {
        carried.add(compensation);
    }

    /** Sets how the compensation of a cancelled run waits for the branches or rows that its marker names. */
    public void awaitStoppedWith(Consumer<JointUndo> action) {
        awaitStopped = action;
    }

    /** Registers the carried compensations at the point that the body has reached. */
    public void placeCarried() {
        registered.addAll(carried);
        carried.clear();
    }

    StepRecord marker() {
        if (marker == null) {
            throw new IllegalStateException("the run is not to be undone");
        }
        return marker;
    }

    /** Begins to compensate, and returns the index of the first compensating step. */
    int begin() {
        begun = true;
        placeCarried();
        return marker().index() + 1;
    }

    /** Runs the compensations in reverse order, and reports the beginning of each. */
    void runAll(Runnable beforeEach) throws Exception {
        if (JointUndo.stoppedIn(marker()) instanceof JointUndo stopped) {
            awaitStopped.accept(stopped);
        }
        for (var one : registered.reversed()) {
            beforeEach.run();
            one.run();
        }
    }
}
