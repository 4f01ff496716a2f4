package kontor.sdk.spi;

import java.util.concurrent.atomic.AtomicReference;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Opener;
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

    /** Returns the step of the current thread. Outside a step's body, the word is refused (KON-2520). */
    public static InsideStep required(String word) {
        var step = current();
        if (step == null) {
            throw new KontorException(
                    Code.OUTSIDE_STEP,
                    word
                            + " was used outside the body of a step; use it in step(name, key -> …) or in resource(() -> …)");
        }
        return step;
    }

    /** Returns the current value of a setting. */
    public abstract <T> T setting(String name, Class<T> type);

    /** Returns the current value of a secret. */
    public abstract String secret(String name);

    /** Returns the resource that the running release has under a key, and opens it at its first use. */
    public abstract <T> T resource(Object key, Opener<T> opener);

    /** Returns the files. */
    public FileAccess fileAccess() {
        throw new UnsupportedOperationException(getClass().getName() + " has no files");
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
