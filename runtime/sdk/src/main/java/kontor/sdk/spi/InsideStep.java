package kontor.sdk.spi;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The step whose body the current thread executes. A thread that the body starts is inside the step too, until it ends. */
public abstract class InsideStep {
    // A pool's thread outlives the body that has started it, and must not keep its release loaded.
    private static final InheritableThreadLocal<@Nullable AtomicReference<@Nullable InsideStep>> CURRENT =
            new InheritableThreadLocal<>();

    private final AtomicReference<@Nullable InsideStep> slot = new AtomicReference<>();

    /** For the runtime. */
    protected InsideStep() {}

    /** Returns the step of the current thread; null outside a step's body. */
    public static @Nullable InsideStep current() {
        var held = CURRENT.get();
        return held == null ? null : held.get();
    }

    /** Returns the id of the step's run. */
    public abstract String run();

    /** Returns the step as errors name it: {@code step 'crm'}. */
    public abstract String title();

    /** Puts the calling thread inside this step. */
    protected final void enter() {
        slot.set(this);
        CURRENT.set(slot);
    }

    /** Ends the step for the calling thread, and for those that it has started. */
    protected final void leave() {
        slot.set(null);
        CURRENT.remove();
    }
}
