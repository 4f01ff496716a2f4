package kontor.sdk;

import kontor.sdk.builtin.API;
import kontor.sdk.spi.Run;

/** The callers of a business, and the people who decide for it: {@code var account = user.authenticate(call)}. */
public final class Users {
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
}
