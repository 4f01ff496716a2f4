package kontor.kernel.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A manual operation on a run.
 *
 * @param operation the kind of operation
 * @param by the caller, null if unknown
 * @param at the time of the operation
 * @param undo for a cancellation that compensates, how far it has got; otherwise null
 * @param effects for the retry of a compensated run, what the operator has confirmed; otherwise null
 * @param forOneStep whether that confirmation has answered a question about one step, and says nothing about other effects
 */
public record OperationRecord(
        Operation operation,
        @Nullable String by,
        Instant at,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Undoing undo,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Effects effects,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean forOneStep) {
    /** The progress of a cancellation that compensates. */
    public enum Undoing {
        /** The run has yet to stop. */
        REQUESTED,
        /** The run has stopped, and continues only to compensate. */
        BEGUN
    }

    /** Records an operation. {@link Operation#UNDO} is stored as a cancellation, which earlier releases can read. */
    public OperationRecord(Operation operation, @Nullable String by, Instant at) {
        this(
                operation == Operation.UNDO ? Operation.CANCEL : operation,
                by,
                at,
                operation == Operation.UNDO ? Undoing.REQUESTED : null);
    }

    /** Creates a record without a confirmation. */
    public OperationRecord(Operation operation, @Nullable String by, Instant at, @Nullable Undoing undo) {
        this(operation, by, at, undo, null, false);
    }

    /** Returns a copy with a confirmation. */
    @ApiStatus.Internal
    public OperationRecord confirming(@Nullable Effects confirmed) {
        return new OperationRecord(operation, by, at, undo, confirmed, false);
    }

    /** Returns a copy whose choice holds only for the step that its run has asked about. */
    OperationRecord aboutOneStep() {
        return new OperationRecord(
                operation, by, at, undo, effects, effects == Effects.KEEP || effects == Effects.REPEAT);
    }

    /** Returns the operation that the caller asked for. */
    public Operation asked() {
        return undo == null ? operation : Operation.UNDO;
    }
}
