package kontor.kernel.port;

import java.time.Instant;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a step that calls a connector. A connector that spends money learns here what earlier attempts may have done,
 * and reports what this one did. Other connectors ignore it.
 */
public final class CallAttempt {
    /** Bound while a connector carries out an operation, on the thread that called it. */
    public static final ScopedValue<CallAttempt> CURRENT = ScopedValue.newInstance();

    /**
     * Bound around a call that the business wants once, whichever run makes it: {@code payment:order-7}. A restored store has
     * lost runs and with them their keys, but names the same purpose again.
     */
    public static final ScopedValue<String> PURPOSE = ScopedValue.newInstance();

    /** Bound around such a call to the ids of the provider's objects that its decision has already taken into account. */
    @ApiStatus.Internal
    public static final ScopedValue<Set<String>> ACCOUNTED = ScopedValue.newInstance();

    private final @Nullable Set<String> accounted = ACCOUNTED.isBound() ? ACCOUNTED.get() : null;
    private final Times times;
    private final @Nullable String purpose;
    private final Doubt inherited;
    private final boolean repeated;
    private @Nullable Doubt reported;

    /**
     * The times of an attempt, by the node's clock.
     *
     * @param run when the run began: nothing was sent under the step's key before, even if the store was restored since
     * @param step when the step's first recorded attempt began
     * @param now when this attempt began
     */
    public record Times(Instant run, Instant step, Instant now) {}

    /** Creates an attempt; {@code earlier} is null for the first one that is recorded. */
    public CallAttempt(String key, Times times, @Nullable Doubt earlier, @Nullable String purpose) {
        this.times = times;
        this.purpose = purpose;
        this.inherited = earlier == null ? Doubt.none(key, times.now()) : earlier;
        this.repeated = earlier != null;
    }

    /** Returns its times. */
    public Times times() {
        return times;
    }

    /** Returns the {@link #PURPOSE} of the call, if it has one. */
    public @Nullable String purpose() {
        return purpose;
    }

    /** Returns what the call has {@link #ACCOUNTED} for; null if it does not say. */
    @ApiStatus.Internal
    public @Nullable Set<String> accounted() {
        return accounted;
    }

    /** Whether an earlier attempt is recorded. */
    public boolean isRepeated() {
        return repeated;
    }

    /** Returns what the earlier attempts have left. */
    public Doubt inherited() {
        return inherited;
    }

    /** Returns what is known by now. */
    public Doubt doubt() {
        return reported == null ? inherited : reported;
    }

    /** Reports what is known by now. Unless the call returns, the next attempt inherits the last report. */
    public void report(Doubt doubt) {
        reported = doubt;
    }

    /** Whether the connector has reported anything. */
    public boolean hasReport() {
        return reported != null;
    }
}
