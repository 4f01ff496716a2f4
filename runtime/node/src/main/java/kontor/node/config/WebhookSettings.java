package kontor.node.config;

import java.util.Map;
import kontor.connectors.webhook.ReceiverSettings;
import kontor.connectors.webhook.SenderSettings;

/**
 * The configuration of webhooks.
 *
 * @param incoming those of providers, by name
 * @param outgoing those for subscribers
 */
public record WebhookSettings(Map<String, ReceiverSettings> incoming, SenderSettings outgoing) {
    /** The defaults. */
    public static final WebhookSettings NONE = new WebhookSettings(Map.of(), SenderSettings.STANDARD);
}
