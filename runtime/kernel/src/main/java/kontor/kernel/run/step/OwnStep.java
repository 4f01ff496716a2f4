package kontor.kernel.run.step;

import kontor.kernel.run.StepKind;
import kontor.sdk.spi.StepPolicy;

/**
 * A step that executes a business's own code, as a rule asks for it.
 *
 * @param kind one that {@linkplain StepKind#isOwnCode is own code}
 * @param name identifies the step, together with its kind and its place in the run
 * @param type the class of its result
 */
public record OwnStep(StepKind kind, String name, StepPolicy policy, Class<?> type) {
    /** Returns the step as errors name it. */
    public String title() {
        return kind.word() + " '" + name + "'";
    }
}
