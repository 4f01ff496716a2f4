package kontor.connectors.webhook;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The configuration of one provider's webhook.
 *
 * @param scheme how the provider signs
 * @param format the details of that
 * @param secrets the secrets that are valid now; several during a rotation
 * @param tolerance how far a signed time may be from the node's
 * @param sameBodyIsDuplicate whether a known body under a new, unsigned id counts as a replay
 * @param emptyAnswer whether the provider expects 200 without a body
 */
public record ReceiverSettings(
        Scheme scheme,
        HmacFormat format,
        Supplier<List<String>> secrets,
        Duration tolerance,
        boolean sameBodyIsDuplicate,
        boolean emptyAnswer) {}
