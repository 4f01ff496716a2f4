package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.builtin.API;
import org.jspecify.annotations.Nullable;

/**
 * The mailed code with which the owner of an account fetches an API key.
 *
 * @param id the account's id
 * @param code the code, null once it has been redeemed
 * @param expires the time from which it is refused
 */
@Noun
public record KeyCode(String id, @Nullable String code, Instant expires) {
    /** Mails a code to the owner of an account. */
    @Verb(value = "request", action = true)
    public record Request(@Subject String account) {}

    /** Exchanges the code for a key. */
    @Verb(value = "redeem", reply = API.KeyIssued.class)
    public record Redeem(@Subject String account, String code) {}
}
