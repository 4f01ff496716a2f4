package kontor.sdk;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;

/**
 * A question for a person, to be passed to {@link Users#decide}.
 *
 * @param kind the category of the decision, such as {@code moderation}
 * @param title the matter to be decided, in plain words
 * @param outcomes the possible answers
 * @param about the entity concerned, such as {@code Content/c-1}
 * @param assignee the mail address of the person who is asked; null for no one in particular
 * @param data the information that the person needs to decide
 * @param reminder the time after which the assignee is reminded; null for no reminder
 * @param deadline the time after which the question expires; null for no deadline
 */
public record Question(
        String kind,
        String title,
        List<String> outcomes,
        @Nullable String about,
        @Nullable String assignee,
        @Nullable Map<String, Object> data,
        @Nullable Duration reminder,
        @Nullable Duration deadline) {
    /** Returns a question that is answered with {@code approved} or {@code rejected}. */
    public static Question approval(String kind, String title) {
        return choice(kind, title, "approved", "rejected");
    }

    /** Returns a question that is answered with one of the given outcomes. */
    public static Question choice(String kind, String title, String... outcomes) {
        return new Question(kind, title, List.of(outcomes), null, null, null, null, null);
    }

    /** Returns a copy that refers to an entity. */
    public Question about(Noun<?> noun, String id) {
        return new Question(kind, title, outcomes, noun.name() + "/" + id, assignee, data, reminder, deadline);
    }

    /** Returns a copy that is assigned to the person at this address, who gets a mail. */
    public Question to(String address) {
        return new Question(kind, title, outcomes, about, address, data, reminder, deadline);
    }

    /** Returns a copy that shows the person one more value. */
    public Question showing(String name, Object value) {
        var more = new LinkedHashMap<String, Object>();
        if (data != null) {
            more.putAll(data);
        }
        more.put(name, value);
        return new Question(kind, title, outcomes, about, assignee, more, reminder, deadline);
    }

    /** Returns a copy that reminds the assignee once, after this time. */
    public Question remindAfter(Duration time) {
        return new Question(kind, title, outcomes, about, assignee, data, time, deadline);
    }

    /** Returns a copy that expires after this time. */
    public Question within(Duration time) {
        return new Question(kind, title, outcomes, about, assignee, data, reminder, time);
    }

    /** Returns a copy that reminds the assignee after a calendar period. Call it only inside a rule's body. */
    public Question remindAfter(CalendarPeriod time) {
        return remindAfter(Duration.between(Do.now(), Do.in(time)));
    }

    /** Returns a copy that expires after a calendar period. Call it only inside a rule's body. */
    public Question within(CalendarPeriod time) {
        return within(Duration.between(Do.now(), Do.in(time)));
    }
}
