package kontor.sdk.words;

/**
 * An event between two nouns: {@code $.User.referred.by($.User)}.
 *
 * @param name the wire name of the first half, such as {@code User.referred}
 * @param payload the record class that holds both sides
 * @param other the record class of the other noun
 */
public record Relation<P, O>(String name, Class<P> payload, Class<O> other) {
    /** Returns the event itself, with a wire name such as {@code User.referred.by.User}. */
    public Event<P> by(Noun<O> noun) {
        return new Event<>(name + ".by." + noun.name(), payload);
    }
}
