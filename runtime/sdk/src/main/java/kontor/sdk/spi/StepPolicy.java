package kontor.sdk.spi;

import java.time.Duration;
import kontor.sdk.Retry;
import org.jspecify.annotations.Nullable;

/**
 * The options of a step that executes a business's own code. They are not recorded, so a release may change them.
 *
 * @param timeout the limit of one attempt; null if the step has none of its own
 * @param retry null if the rule's policy applies
 */
public record StepPolicy(
        @Nullable Duration timeout, @Nullable Retry retry) {
    /** No options of its own. */
    public static final StepPolicy OF_RULE = new StepPolicy(null, null);
}
