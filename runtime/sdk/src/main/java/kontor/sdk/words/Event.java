package kontor.sdk.words;

/**
 * Something that happened; any number of rules may listen.
 *
 * @param name the wire name, as {@code Customer.signup}
 * @param payload the record of the payload
 */
public record Event<P>(String name, Class<P> payload) implements Verb<P>, Awaitable<P> {
    /** Only those of one sender: the name of a webhook; for any other event the {@code source} that it was posted with. */
    public From<P> from(String sender) {
        return new From<>(this, sender);
    }
}
