package kontor.kernel.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord.Undoing;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cancelled run compensates. It does if the last operator who cancelled it asked for that, or if no operator did and
 * its parent has stopped it. Internal to the runtime.
 */
@ApiStatus.Internal
public final class Cancellations {
    private static final Refused UNDONE =
            new Refused(Code.CANCELLED_WITH_UNDO, "the run was cancelled with undo, which executes its compensations");

    private static final Refused WITH_PARENT =
            new Refused(Code.BRANCH_STOPPED, "its parent was compensated, and this run with it");

    private static final String BY_MESSAGE = "message ";
    private static final String BY_SCOPE = " (scope)";

    private Cancellations() {}

    /** Returns the cancellation that a message of a rule's {@code cancelOn} makes. */
    public static OperationRecord byMessage(Message message, Instant now) {
        return new OperationRecord(Operation.UNDO, BY_MESSAGE + message.type(), now);
    }

    /** Whether a message has cancelled a run, which may compensate by now. */
    public static boolean isByMessage(RunRecord run) {
        return !run.operations().isEmpty()
                && run.operations().getLast().by() instanceof String by
                && by.startsWith(BY_MESSAGE);
    }

    /** Returns the name under which a run stops the body of a scope. */
    public static String ofScope(String stopper) {
        return stopper + BY_SCOPE;
    }

    /** Returns who has cancelled a run together with its commands; null if nobody has. An operator leaves them to finish. */
    public static @Nullable String ofCommands(RunRecord run) {
        return !wantUndo(run)
                ? null
                : run.pendingCancellations().stream()
                        .flatMap(one -> Stream.ofNullable(one.by()))
                        .filter(Cancellations::reachesCommands)
                        .findFirst()
                        .orElse(null);
    }

    private static boolean reachesCommands(String by) {
        return by.startsWith(BY_MESSAGE) || by.endsWith(BY_SCOPE);
    }

    /** Whether a message or a scope has cancelled a run, and its compensation has failed. Whoever waits for its answer must go on waiting. */
    public static boolean owesUndo(RunRecord run) {
        return run.state() == RunState.FAILED
                && run.error() != null
                && Code.UNDO_FAILED.is(run.error().code())
                && run.operations().stream().anyMatch(one -> one.by() != null && reachesCommands(one.by()));
    }

    private static List<OperationRecord> ofOperators(RunRecord run) {
        return run.pendingCancellations().stream()
                .filter(one -> !Branches.isStopper(run, one))
                .toList();
    }

    /** Whether a run has a cancellation that has yet to take effect, and that compensates. */
    public static boolean wantUndo(RunRecord run) {
        if (run.operations().isEmpty() || run.pendingCancellations().isEmpty()) {
            return false;
        }
        var operators = ofOperators(run);
        return operators.isEmpty() || operators.getLast().undo() != null;
    }

    /** Returns the error with which such a run compensates. */
    public static Refused reason(RunRecord run) {
        if (!ofOperators(run).isEmpty()) {
            return UNDONE;
        }
        return run.pendingCancellations().stream().anyMatch(one -> one.undo() != null)
                ? WITH_PARENT
                : Branches.NOT_NEEDED;
    }

    /** Whether an operator has ever cancelled a run without undo. */
    public static boolean anyWithoutUndo(RunRecord run) {
        return run.operations().stream()
                .anyMatch(one -> one.asked() == Operation.CANCEL && !Branches.isStopper(run, one));
    }

    /** Whether a run ends as cancelled once it has compensated for this error. */
    public static boolean isReason(Refused error) {
        return Code.BRANCH_STOPPED.is(error.code()) || Code.CANCELLED_WITH_UNDO.is(error.code());
    }

    /** Returns the run as it compensates. The operators' cancellations stay for the audit trail. */
    public static RunRecord begun(RunRecord run) {
        var kept = new ArrayList<>(run.operations());
        kept.removeIf(one -> Branches.isStopper(run, one));
        var operators = ofOperators(run);
        if (!operators.isEmpty()) {
            var last = operators.getLast();
            kept.set(
                    kept.lastIndexOf(last), new OperationRecord(last.operation(), last.by(), last.at(), Undoing.BEGUN));
        }
        return run.withOperations(kept);
    }
}
