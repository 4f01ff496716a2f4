package kontor.kernel.run;

import java.time.Duration;
import kontor.kernel.model.Model;
import kontor.kernel.run.RunHost.End;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The timeout of a rule, for one attempt. An {@code undo} follows its step, so an attempt that was abandoned during that step would leave
 * its effect behind. If the rule has an {@code undo}, the attempt therefore stops as a cancelled one does ({@link WindDown}). Internal to
 * the runtime.
 *
 * @param limit how long the attempt may execute
 * @param finishesStep whether the attempt gets a grace period to finish its step
 */
@ApiStatus.Internal
public record AttemptTimeout(Duration limit, boolean finishesStep) {
    /** The time that an attempt or the body of a step gets to end by itself. That of an attempt begins once its call to a connector has ended. */
    public static final Duration GRACE = Duration.ofSeconds(5);

    /** Returns the timeout of the attempt that a ticket starts. */
    public static AttemptTimeout of(Duration limit, Ticket ticket, Model model) {
        return new AttemptTimeout(limit, model.mayUndo(ticket.run()) && !Undo.isUnderWay(ticket.steps()));
    }

    /** Returns the end of an attempt that has stopped by itself after the timeout, for the given reason. */
    public End endOf(End own) {
        return own instanceof End.Unreachable
                ? abandoned()
                : timedOut("", own instanceof End.Threw threw ? threw.stackTrace() : null);
    }

    /** Returns the end of an attempt that has been abandoned. */
    public End abandoned() {
        return abandonedAt(null);
    }

    /** Like {@link #abandoned}, with the place where its thread was. */
    public End abandonedAt(@Nullable String stackTrace) {
        return finishesStep
                ? timedOut(
                        "; a step that had no result may have had its effect, and an undo after it was not"
                                + " reached. Check that effect, or register its undo before the step",
                        stackTrace)
                : timedOut("", stackTrace);
    }

    private End timedOut(String advice, @Nullable String stackTrace) {
        return new End.Threw(
                Code.TIMED_OUT.id(), "at work for longer than its timeout of " + limit + advice, stackTrace);
    }
}
