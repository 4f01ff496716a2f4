package kontor.kernel.run.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where a run stops that was cancelled and is to compensate, or that has passed its timeout. It begins no new effect. But it finishes a step that may have had
 * its effect, and continues through the reads after it, so that it reaches that step's {@code undo}.
 */
final class WindDown {
    private final RunHost host;
    private final boolean wasCancelled;
    private final List<BooleanSupplier> tests = new ArrayList<>(0);
    private boolean isOvertaken;

    /** Whether the previous attempt may have taken the next step without recording its outcome. */
    private boolean isInDoubt;

    WindDown(Ticket ticket, RunHost host) {
        this.host = host;
        this.wasCancelled = ticket.run().isCancelling();
        this.isInDoubt = ticket.interrupted();
    }

    void watch(BooleanSupplier isCancelled) {
        tests.add(isCancelled);
    }

    /** Whether the run has found a reason for a cancellation that has not reached it yet. */
    boolean isOvertaken() {
        while (!tests.isEmpty()) {
            isOvertaken |= tests.removeLast().getAsBoolean();
        }
        return isOvertaken;
    }

    /** Must see every step without a recorded outcome. {@code open} is its record if it has begun before. */
    boolean stopsBefore(StepKind kind, @Nullable StepRecord open) {
        boolean mayHaveHappened = isInDoubt
                && (kind.callsOutside() ? open != null : kind == StepKind.SEND || kind.writesBeforeItsRecord());
        // Only sends can precede an unrecorded write.
        isInDoubt &= kind == StepKind.SEND;
        return (wasCancelled || isOvertaken() || host.isStopping())
                && !(mayHaveHappened || hasNoEffect(kind) || (kind == StepKind.ASK && open != null));
    }

    private static boolean hasNoEffect(StepKind kind) {
        return kind == StepKind.UNDO
                || kind == StepKind.CLOCK
                || kind == StepKind.CALENDAR
                || kind.repeated() == StepKind.Repeated.ALWAYS;
    }
}
