package kontor.kernel.run.step;

import java.time.Duration;
import kontor.kernel.run.StepKind;
import kontor.sdk.spi.StepPolicy;
import org.jspecify.annotations.Nullable;

/**
 * A step that executes a business's own code, as a rule asks for it.
 *
 * @param kind one that {@linkplain StepKind#isOwnCode is own code}
 * @param name identifies the step, together with its kind and its place in the run
 * @param type the class of its result
 * @param heartbeat how often its body must report; null if it does not
 */
public record OwnStep(
        StepKind kind,
        String name,
        StepPolicy policy,
        Class<?> type,
        @Nullable Duration heartbeat) {
    /** Creates a step without a heartbeat. */
    public OwnStep(StepKind kind, String name, StepPolicy policy, Class<?> type) {
        this(kind, name, policy, type, null);
    }

    /** Returns the step as errors name it. */
    public String title() {
        return kind.word() + " '" + name + "'";
    }
}
