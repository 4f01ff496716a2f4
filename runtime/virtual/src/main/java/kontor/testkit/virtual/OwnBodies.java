package kontor.testkit.virtual;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.OwnCode.Ending;
import kontor.kernel.run.StepRecord;
import org.jetbrains.annotations.ApiStatus;

/** Executes the body of a step while the driver waits. It takes no virtual time, so its timeout counts in real time. */
@ApiStatus.Internal
public final class OwnBodies {
    /** The time for which the story waits for an interrupted body, so that the next attempt does not overlap with it. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private OwnBodies() {}

    /** The limit of the rule applies to a step that has no timeout of its own. */
    public static Ending execute(OwnCode code, Duration ofRule, Supplier<Ending> body) {
        return execute(code, ofRule, body, _ -> {});
    }

    /** Also passes on the records in which a long step saves its progress, on the body's thread. */
    static Ending execute(OwnCode code, Duration ofRule, Supplier<Ending> body, Consumer<StepRecord> saved) {
        var beats = new AtomicLong(System.nanoTime());
        code.progress().reportTo(step -> {
            beats.set(System.nanoTime());
            Optional.ofNullable(step).ifPresent(saved);
        });
        long began = beats.get();
        var ending = new FutureTask<>(body::get);
        var thread = Thread.ofVirtual().name(code.title()).start(ending);
        try {
            var limit = VirtualWorkers.isDebugged()
                    ? Duration.ofDays(1)
                    : Objects.requireNonNullElse(code.timeout(), ofRule);
            var silence = VirtualWorkers.isDebugged() ? limit : Objects.requireNonNullElse(code.heartbeat(), limit);
            LongSupplier untilTimeout = () -> TimeUnit.NANOSECONDS.convert(limit) - (System.nanoTime() - began);
            LongSupplier untilSilence = () -> TimeUnit.NANOSECONDS.convert(silence) - (System.nanoTime() - beats.get());
            for (long wait = 1; wait > 0; wait = Math.min(untilTimeout.getAsLong(), untilSilence.getAsLong())) {
                if (thread.join(Duration.ofNanos(wait))) {
                    return ending.get();
                }
            }
            var reason = code.heartbeat() == null || untilTimeout.getAsLong() <= 0
                    ? code.timedOutAfter(limit)
                    : code.silent();
            code.interrupt(thread::interrupt);
            if (!thread.join(GRACE)) {
                VirtualWorkers.replaceCarrier();
            } else if (ending.get() instanceof Ending.Returned late) {
                return late;
            }
            return reason;
        } catch (ExecutionException e) {
            throw new IllegalStateException(code.title() + " died", e.getCause());
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the rehearsal was interrupted", e);
        }
    }
}
