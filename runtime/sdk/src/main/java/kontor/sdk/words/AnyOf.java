package kontor.sdk.words;

import kontor.sdk.Message;
import org.jspecify.annotations.Nullable;

/**
 * A wildcard for every message of one noun, or for every message. A rule that listens to it never sees the messages
 * that it caused itself.
 *
 * @param name {@code Account.*} or {@code *}
 * @param noun the noun's wire name; null for every message
 * @param payload the type of {@link Message#data}, which is JSON text
 */
public record AnyOf<P>(String name, @Nullable String noun, Class<P> payload) implements Source<Message<P>> {}
