package kontor.sdk;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The message that a wildcard rule receives.
 *
 * @param id the message's id
 * @param type its wire name, such as {@code Account.updated}
 * @param subject the id that it is about
 * @param time the time at which it was accepted
 * @param data its payload
 */
public record Message<P>(String id, String type, @Nullable String subject, Instant time, P data) {}
