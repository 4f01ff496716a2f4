package kontor.kernel.run;

import java.util.List;
import kontor.kernel.message.Message;

/**
 * A run that is to be started, or started again.
 *
 * @param run the run
 * @param message its message
 * @param steps its recorded steps by index
 * @param first whether no unrecorded step can have been attempted before
 * @param interrupted whether the previous attempt was interrupted, so that a step may have taken effect without being
 *     recorded
 */
public record Ticket(RunRecord run, Message message, List<StepRecord> steps, boolean first, boolean interrupted) {
    /** A run that was not interrupted. */
    public Ticket(RunRecord run, Message message, List<StepRecord> steps, boolean first) {
        this(run, message, steps, first, false);
    }
}
