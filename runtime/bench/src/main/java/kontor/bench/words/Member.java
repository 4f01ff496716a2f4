package kontor.bench.words;

import java.time.Instant;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The account of the peers' signup.
 *
 * @param id the id
 * @param email the address for mails
 * @param plan the name of the plan
 */
@Noun
public record Member(String id, String email, String plan) {
    /**
     * Creates a member.
     *
     * @param id the member
     * @param email the address for mails
     * @param plan the name of the plan
     */
    @Verb("signup")
    public record Signup(String id, String email, String plan) {}

    /**
     * A mail to a member.
     *
     * @param id the member
     * @param to the address
     * @param template the name of its text
     */
    @Verb(value = "mail", action = true)
    public record Mail(String id, String to, String template) {}

    /**
     * Continues a monthly subscription that another system has billed.
     *
     * @param id the account
     * @param until when it renews
     */
    @Verb("takeOver")
    public record TakeOver(String id, Instant until) {}
}
