package kontor.sdk;

import kontor.sdk.builtin.Task;
import org.jspecify.annotations.Nullable;

/**
 * A person's answer to a {@link Question}.
 *
 * @param task the task's id
 * @param outcome the answer, or {@code expired} if the deadline passed without one
 * @param reason the reason that the person gave, if any
 */
public record Decision(
        String task, String outcome, @Nullable String reason) {
    /** Returns whether the outcome is {@code approved}. */
    public boolean approved() {
        return outcome.equals("approved");
    }

    /** Returns whether the deadline passed without an answer. */
    public boolean expired() {
        return outcome.equals(Task.EXPIRED);
    }
}
