package kontor.kernel.run.step;

import kontor.kernel.message.Message;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.spi.Code;

/** Keeps a rule from beginning with a message that has waited in a queue while its verb was changed. */
public final class WaitingInput {
    private WaitingInput() {}

    /** Checks the message of a run that has not begun. Returns only if the running code may handle it. */
    public static void requireOwn(Ticket ticket, Steps steps, boolean isOnTrial) {
        var run = ticket.run();
        if ((PendingMessages.isRefusal(run.error())
                        || (isOnTrial && run.error() == null && !run.state().ended()))
                && StepKind.taken(ticket.steps()).isEmpty()
                && run.row() == null) {
            require(ticket, steps, steps.message());
        }
    }

    /** Rejects code on trial that a message does not fit, if the run has other code. */
    static void preferOwnRelease(Ticket ticket, Steps steps, Message message) {
        if (steps.code().keptRuleOf(ticket.run()) != null && PendingMessages.refusal(steps.code(), message) != null) {
            steps.journal().differs("its message does not fit the new " + message.type());
        }
    }

    /** Leaves a message that does not fit to the run's own release, and fails the run if that cannot read it either. */
    static void require(Ticket ticket, Steps steps, Message message) {
        var refusal = PendingMessages.refusal(steps.code(), message);
        if (refusal == null) {
            return;
        }
        preferOwnRelease(ticket, steps, message);
        // A batch that is past its first step must be able to finish.
        if (steps.journal().recordedAt(steps.journal().next()) == null) {
            steps.journal().finish(new RunHost.End.Stopped(Code.MESSAGE_OUTDATED, refusal.detail()));
        }
    }
}
