package kontor.sdk.words;

/**
 * A request with an answer: {@code send} returns the result of the one rule that answers it. Any number of rules may
 * listen.
 *
 * @param name the wire name, such as {@code Invoice.create}
 * @param payload the payload's record class
 * @param reply the answer's record class
 */
public record Command<P, R>(String name, Class<P> payload, Class<R> reply) implements Verb<P> {
    /** Returns the event of this command being accepted, for rules that only listen while another rule answers it. */
    public Event<P> accepted() {
        return new Event<>(name, payload);
    }
}
