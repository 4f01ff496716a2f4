package kontor.node.config;

import java.util.Map;
import kontor.connectors.webhook.ReceiverSettings;
import kontor.connectors.webhook.SenderSettings;

/**
 * The configuration of webhooks.
 *
 * @param incoming the webhooks received from providers, by name
 * @param outgoing the webhooks sent to subscribers
 */
public record WebhookSettings(Map<String, ReceiverSettings> incoming, SenderSettings outgoing) {
    /** The defaults. */
    public static final WebhookSettings NONE = new WebhookSettings(Map.of(), SenderSettings.STANDARD);
}
