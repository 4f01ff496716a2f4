package kontor.sdk.builtin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A decision that is assigned to a person. A rule creates it with {@code user.decide(...)} and waits; the person
 * answers by the link in its mail, in the console, or with {@code POST /db/Task/{id}/complete}.
 *
 * @param id the id
 * @param kind the category of the decision, such as {@code moderation}
 * @param title the matter to be decided, in plain words
 * @param about the entity concerned, such as {@code Content/c-1}
 * @param assignee the mail address of the person who is asked
 * @param state the state of the task
 * @param outcomes the possible answers; null if any answer is allowed
 * @param outcome the answer
 * @param reason the reason for the answer
 * @param data the information that the person needs to decide
 * @param due the deadline, at which the task expires
 */
@Noun
public record Task(
        String id,
        @Indexed String kind,
        String title,
        @Indexed @Nullable String about,
        @Indexed @Nullable String assignee,
        @Indexed State state,
        @Nullable List<String> outcomes,
        @Nullable String outcome,
        @Nullable String reason,
        @Nullable Map<String, Object> data,
        @Indexed @Nullable Instant due) {
    /** The outcome of a task that was not answered in time. */
    public static final String EXPIRED = "expired";

    /** The state of a task. */
    public enum State {
        OPEN,
        COMPLETED,
        EXPIRED
    }

    /**
     * Answers a task. Refused if the task is no longer open, or does not allow the outcome.
     *
     * @param id the task's id
     * @param outcome the answer, such as {@code approved}
     * @param reason the reason for the answer
     */
    @Verb(value = "complete", reply = Task.class)
    public record Complete(
            @Subject String id, String outcome, @Nullable String reason) {}

    /**
     * A task was answered, or has expired.
     *
     * @param id the task's id
     * @param outcome the answer
     * @param reason the reason for the answer
     */
    @Verb("completed")
    public record Completed(
            @Subject String id, String outcome, @Nullable String reason) {}
}
