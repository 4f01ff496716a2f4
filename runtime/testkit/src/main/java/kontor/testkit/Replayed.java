package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * The end of a {@linkplain Rehearsal#replay replay} in which the code neither failed nor differed from the record.
 *
 * @param result the rule's return value as JSON, if it has completed
 * @param description the same in a sentence, with the next step or the reason for a refusal
 */
public record Replayed(Ending ending, @Nullable JsonNode result, String description) {
    /** How the code has ended. */
    public enum Ending {
        /** The rule has returned. */
        COMPLETED,
        /** The rule has refused, as the recorded run did. */
        REFUSED,
        /** The {@code undo} blocks of a failed run have completed. The run keeps its original error. */
        COMPENSATED,
        /** The rule has reached a step without a recorded outcome, at which a node would continue the run. */
        CONTINUES
    }

    @Override
    public String toString() {
        return description;
    }
}
