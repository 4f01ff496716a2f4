package kontor.kernel.shard;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.core.Transition;
import org.jetbrains.annotations.ApiStatus;

/**
 * A run's life by the states that the API shows, and the manual operations that a run allows. Both follow from the table in
 * {@code Transition}.
 *
 * <p>An input that does not apply is ignored or, if it is a manual operation, refused. One decision can take two transitions: a run that
 * becomes {@code RUNNING} may wait at a gate, or be blocked, at once. {@code WAKE} needs a wait with a timeout, and {@code CANCEL} stops an
 * executing run at its next step. A run that is cancelled and compensates is {@code RUNNING} until it has, even if it had ended before.
 */
public final class RunLifecycle {
    /** Something that happens to a run. The last four are the manual {@linkplain Operation operations}. */
    public enum Input {
        /** The body sleeps. */
        SLEEP,
        /** The run waits for a message, a command's answer, its rows or branches, or a permit. */
        WAIT,
        /** An attempt has failed, and a retry follows. */
        BACK_OFF,
        /** No code fits the run. */
        BLOCK,
        /** The body has returned, or another run executes in its place. */
        COMPLETE,
        /** The run has failed permanently. */
        FAIL,
        /** The run ends with a refusal that is its answer. */
        REFUSE,
        /** The time of a sleep, a timeout or a retry has come. */
        TIMER,
        /** The wait is over. */
        ANSWER,
        /** Another release was deployed. */
        DEPLOY,
        /** The shard has restarted. */
        RECOVER,
        RETRY,
        NEWEST,
        WAKE,
        CANCEL;

        @ApiStatus.Internal
        public static Input of(Operation operation) {
            return switch (operation) {
                case RETRY -> RETRY;
                case NEWEST -> NEWEST;
                case WAKE -> WAKE;
                case CANCEL, UNDO -> CANCEL;
            };
        }
    }

    private RunLifecycle() {}

    /** Whether an input applies to a run in this state. */
    public static boolean allows(RunState state, Input input) {
        return transition(RunPhase.of(state), input).isPresent();
    }

    private static Optional<Transition> transition(RunPhase phase, Input input) {
        var candidates = switch (input) {
            case TIMER -> Stream.of(Transition.WAKE);
            case DEPLOY -> Stream.of(Transition.UNBLOCK);
            case RECOVER -> Stream.of(Transition.HOLD, Transition.UNBLOCK);
            case NEWEST -> Stream.of(Transition.RETRY, Transition.FOLLOW_NEWEST);
            case SLEEP, WAIT, BACK_OFF, BLOCK, COMPLETE, FAIL, REFUSE, ANSWER, RETRY, WAKE, CANCEL ->
                Stream.of(Transition.valueOf(input.name()));
        };
        return candidates.filter(one -> one.appliesTo(phase)).findFirst();
    }

    /** Whether a manual operation applies to a run. Its steps only matter for batches and for compensating. */
    @ApiStatus.Internal
    public static boolean allows(RunRecord run, List<StepRecord> steps, Operation operation) {
        var phase = run.phase();
        boolean applies = transition(phase, Input.of(operation)).isPresent();
        return switch (operation) {
            case RETRY -> applies;
            // Other code might repeat the step that a queued run has left in doubt.
            case NEWEST -> applies && !((phase == RunPhase.QUEUED || phase == RunPhase.GATED) && run.wasInterrupted());
            case WAKE -> (applies && !lacksTimeout(run)) || phase == RunPhase.AWAITING_PARENT;
            // A batch may be refused for one of its messages, which must then be taken out.
            case CANCEL ->
                applies
                        || (Transition.LEAVE_BATCH.appliesTo(phase)
                                && BatchSteps.isInBatch(steps)
                                && !run.endedWithItsPerson());
            // The effects of a batch belong to all its messages.
            case UNDO ->
                !BatchSteps.isInBatch(steps) && (applies || (phase == RunPhase.CANCELLED && Undo.pending(steps) > 0));
        };
    }

    /** Only a timeout gives a woken wait an outcome to continue with. The timer of a cancelled run is none. */
    private static boolean lacksTimeout(RunRecord run) {
        return run.state() == RunState.WAITING && (run.wakeAt() == null || run.isCancelling());
    }

    /** Whether a manual operation applies to at least some runs in a state. */
    @ApiStatus.Internal
    public static boolean mayAllow(RunState state, Operation operation) {
        return allows(state, Input.of(operation))
                || (operation == Operation.NEWEST && state == RunState.RUNNING)
                || (operation == Operation.UNDO && state == RunState.CANCELLED)
                || (operation == Operation.CANCEL && state == RunState.REFUSED);
    }

    /** Returns the manual operations that a shard accepts for a run; {@code UNDO} only if it has a compensation. */
    public static List<Operation> allowed(RunRecord run, List<StepRecord> steps) {
        return Stream.of(Operation.values())
                .filter(operation -> allows(run, steps, operation))
                .filter(operation -> operation != Operation.UNDO || Undo.pending(steps) > 0)
                .toList();
    }

    /** Returns the state after an input; the same state if the input does not apply. */
    public static RunState next(RunState state, Input input) {
        var phase = RunPhase.of(state);
        return transition(phase, input).map(one -> one.after(phase).state()).orElse(state);
    }
}
