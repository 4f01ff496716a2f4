package kontor.kernel.run;

import java.util.List;
import kontor.kernel.message.Message;

/**
 * A run that is to be started, or started again.
 *
 * @param run the run
 * @param message its message
 * @param steps its recorded steps by index
 * @param first whether nothing past the recorded steps can have been tried before
 * @param interrupted whether the attempt before was cut off, so that a step may have taken effect without being recorded
 */
public record Ticket(RunRecord run, Message message, List<StepRecord> steps, boolean first, boolean interrupted) {
    /** A run that was not interrupted. */
    public Ticket(RunRecord run, Message message, List<StepRecord> steps, boolean first) {
        this(run, message, steps, first, false);
    }
}
