package kontor.examples.vocabulary;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** The people who take care of accounts. */
@Noun
public interface SuccessManager {
    /**
     * Assigns a manager to an account.
     *
     * @param account the account
     * @param priority the urgency
     * @param reason the reason for the assignment
     */
    @Verb(value = "assign", action = true)
    record Assign(@Subject String account, String priority, String reason) {}
}
