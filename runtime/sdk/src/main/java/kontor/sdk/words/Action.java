package kontor.sdk.words;

/**
 * An imperative without an answer: {@code send} returns once it is durable. Exactly one rule carries it out, and any
 * number may listen.
 *
 * @param name the wire name, such as {@code Database.provision}
 * @param payload the payload's record class
 */
public record Action<P>(String name, Class<P> payload) implements Verb<P> {
    /**
     * Returns the event of this action being accepted, for rules that only listen while another rule carries it out.
     */
    public Event<P> accepted() {
        return new Event<>(name, payload);
    }
}
