package kontor.examples.vocabulary;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** Appointments. */
@Noun
public interface Calendar {
    /**
     * Puts an appointment into the calendar.
     *
     * @param type the purpose
     * @param account the account
     * @param duration the length in minutes
     */
    @Verb(value = "schedule", action = true)
    record Schedule(
            String type,
            @Subject String account,
            @AtLeast(1) int duration) {}
}
