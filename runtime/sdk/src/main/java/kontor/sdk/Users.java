package kontor.sdk;

import java.util.Map;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;
import kontor.sdk.builtin.ApiKey;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** The callers of a business, and the people who decide for it: {@code var account = user.authenticate(call)}. */
public final class Users {
    private static final int MIN_DIGITS = 6;
    private static final int MAX_DIGITS = 32;

    Users() {}

    /**
     * Returns the account of a call's API key or JWT. A call without an account is answered with 401 immediately.
     *
     * <p>The token itself never enters a message: the node verifies it on arrival, and stores only the account and a
     * hash.
     */
    public String authenticate(API.Called call) {
        if (call.account() == null) {
            throw new EarlyAnswer(API.Response.unauthorized());
        }
        return call.account();
    }

    /**
     * Counts one use for the key, and returns whether it is within the rate. This is a recorded step, so a resumed run
     * is counted once.
     *
     * <p>The whole cluster shares one count. It is held in memory, and is reset if the node that holds it dies.
     */
    public Allowance within(Rate rate, String key) {
        return Run.current().within(rate, key);
    }

    /**
     * Asks a person and waits for the answer, however long it takes. Creates a {@code Task}, mails the assignee, and
     * sends the reminder if the question has one. If the deadline passes, the outcome is {@code expired}.
     */
    public Decision decide(Question question) {
        return HumanTask.of(question);
    }

    /**
     * Returns a value for a link that nobody can guess: 128 secure random bits, as 32 hexadecimal digits.
     *
     * <p>This is a recorded step, so a replay gets the same value. The run's page does not show it, and only an administrator's export has it.
     * A copy in a row, a message or a result is as readable as any other value there.
     */
    public String newToken() {
        return Run.current().call("keys", "token", Map.of(), String.class);
    }

    /**
     * Creates an API key for an account, which a rule that sends {@code $.API.generateKey} would not get to see. Return the result as the
     * reply of a command: the caller who waits gets the key, and no record shows it. A copy in a mail or a row is stored like any other text.
     */
    public API.KeyIssued newApiKey(String account) {
        var id = Do.newId();
        var made = Run.current().call("keys", "generate", Map.of("id", id), NewKey.class);
        Do.db.create($.ApiKey, new ApiKey(id, account, made.hash()));
        return new API.KeyIssued(id, made.key());
    }

    record NewKey(@Secret @Nullable String key, String hash) {}

    /**
     * Like {@link #newToken}, for a confirmation code that a person types, such as {@code "042917"}. Limit the attempts to enter it.
     *
     * @param digits from 6 to 32; any other number is refused (KON-2565)
     */
    public String newCode(int digits) {
        if (digits < MIN_DIGITS || digits > MAX_DIGITS) {
            throw new KontorException(
                    Code.INVALID_CODE_LENGTH,
                    "a code was to have " + digits + " digits; expected " + MIN_DIGITS + " to " + MAX_DIGITS
                            + ", as in user.newCode(6)");
        }
        return Run.current().call("keys", "code", Map.of("digits", digits), String.class);
    }
}
