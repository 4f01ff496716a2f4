package kontor.kernel.shard;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import org.jetbrains.annotations.ApiStatus;

/**
 * A run's life as a table: for each input and state, the state that follows. A dash means that the input is ignored or, if it is a
 * manual operation, refused. A new run is {@code RUNNING}, or {@code BLOCKED} if its rule is gone.
 *
 * <p>One decision can take two transitions: a run that becomes {@code RUNNING} may wait at a gate, or be blocked, at once. Two cells
 * have a further condition: {@code WAKE} needs a wait with a timeout, and {@code CANCEL} stops an executing run at its next step.
 * A run that is cancelled and compensates is {@code RUNNING} until it has, even if it had ended before.
 */
public final class RunLifecycle {
    private static final Map<Input, Map<RunState, RunState>> NEXT = parse("""
            input     RUNNING    SLEEPING   WAITING    BLOCKED    RETRYING   COMPLETED  FAILED     REFUSED  CANCELLED
            SLEEP     SLEEPING   -          -          -          -          -          -          -        -
            WAIT      WAITING    -          -          -          -          -          -          -        -
            BACK_OFF  RETRYING   -          -          -          -          -          -          -        -
            BLOCK     BLOCKED    -          -          -          -          -          -          -        -
            COMPLETE  COMPLETED  -          -          -          -          -          -          -        -
            FAIL      FAILED     -          -          -          -          -          -          -        -
            REFUSE    REFUSED    -          -          -          -          -          -          -        -
            TIMER     -          RUNNING    RUNNING    -          RUNNING    -          -          -        -
            ANSWER    -          -          RUNNING    -          -          -          -          -        -
            DEPLOY    -          -          -          RUNNING    -          -          -          -        -
            RECOVER   RUNNING    -          -          RUNNING    -          -          -          -        -
            RETRY     -          -          -          RUNNING    RUNNING    -          RUNNING    RUNNING  -
            NEWEST    -          SLEEPING   WAITING    RUNNING    RUNNING    -          RUNNING    RUNNING  -
            WAKE      -          RUNNING    RUNNING    -          RUNNING    -          -          -        -
            CANCEL    CANCELLED  CANCELLED  CANCELLED  CANCELLED  CANCELLED  -          CANCELLED  -        -
            """);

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

        static Input of(Operation operation) {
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
        return row(input).containsKey(state);
    }

    /** Whether a manual operation applies to a run. Its steps only matter for batches and for compensating. */
    static boolean allows(RunRecord run, List<StepRecord> steps, Operation operation) {
        if (operation == Operation.UNDO) {
            // The effects of a batch belong to all its messages.
            return !BatchSteps.isInBatch(steps)
                    && (allows(run.state(), Input.CANCEL)
                            || (run.state() == RunState.CANCELLED && Undo.pending(steps) > 0));
        }
        // Only a timeout gives a woken wait an outcome to continue with.
        var lacksTimeout = operation == Operation.WAKE && run.state() == RunState.WAITING && run.wakeAt() == null;
        // A batch may be refused for one of its messages, which must then be taken out.
        var leavesBatch = operation == Operation.CANCEL
                && run.state() == RunState.REFUSED
                && BatchSteps.isInBatch(steps)
                && !run.endedWithItsPerson();
        return leavesBatch
                || (operation == Operation.NEWEST && run.awaitsResumption())
                || (allows(run.state(), Input.of(operation)) && !lacksTimeout);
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
        return row(input).getOrDefault(state, state);
    }

    private static Map<RunState, RunState> row(Input input) {
        return NEXT.getOrDefault(input, Map.of());
    }

    private static Map<Input, Map<RunState, RunState>> parse(String text) {
        var lines = text.lines().map(line -> List.of(line.split(" +"))).toList();
        var table = new EnumMap<Input, Map<RunState, RunState>>(Input.class);
        for (var line : lines.subList(1, lines.size())) {
            var row = new EnumMap<RunState, RunState>(RunState.class);
            for (int i = 1; i < line.size(); i++) {
                if (!line.get(i).equals("-")) {
                    row.put(RunState.valueOf(lines.getFirst().get(i)), RunState.valueOf(line.get(i)));
                }
            }
            table.put(Input.valueOf(line.getFirst()), row);
        }
        return table;
    }
}
