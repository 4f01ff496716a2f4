package kontor.connectors.webhook;

import java.time.Duration;
import java.util.List;

/**
 * The limits of outgoing webhooks.
 *
 * @param allow hosts, and networks such as {@code 10.1.0.0/16}, that may subscribe although they are not public
 * @param timeout for one attempt
 */
public record SenderSettings(List<String> allow, Duration timeout) {
    /** Public addresses only, 20 seconds. */
    public static final SenderSettings STANDARD = new SenderSettings(List.of(), Duration.ofSeconds(20));
}
