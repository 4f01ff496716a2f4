package kontor.testkit.virtual;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.OwnCode.Ending;
import org.jetbrains.annotations.ApiStatus;

/** Executes the body of a step while the driver waits. It takes no virtual time, so its timeout counts in real time. */
@ApiStatus.Internal
public final class OwnBodies {
    /** The time for which the story waits for an interrupted body, so that the next attempt does not overlap with it. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private OwnBodies() {}

    /** The limit of the rule applies to a step that has no timeout of its own. */
    public static Ending execute(OwnCode code, Duration ofRule, Supplier<Ending> body) {
        var ending = new FutureTask<>(body::get);
        var thread = Thread.ofVirtual().name(code.title()).start(ending);
        try {
            var limit = VirtualWorkers.isDebugged()
                    ? Duration.ofDays(1)
                    : Objects.requireNonNullElse(code.timeout(), ofRule);
            try {
                return ending.get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                code.interrupt(thread::interrupt);
                if (!thread.join(GRACE)) {
                    VirtualWorkers.replaceCarrier();
                } else if (ending.get() instanceof Ending.Returned late) {
                    return late;
                }
                return code.timedOutAfter(limit);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(code.title() + " died", e.getCause());
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the rehearsal was interrupted", e);
        }
    }
}
