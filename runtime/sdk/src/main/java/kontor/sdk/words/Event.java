package kontor.sdk.words;

/**
 * Something that happened. Any number of rules may listen.
 *
 * @param name the wire name, such as {@code Customer.signup}
 * @param payload the payload's record class
 */
public record Event<P>(String name, Class<P> payload) implements Verb<P>, Awaitable<P> {
    /**
     * Selects the events of one sender. For a webhook the sender is its name; for any other event it is the
     * {@code source} that the event was posted with.
     */
    public From<P> from(String sender) {
        return new From<>(this, sender);
    }
}
