package kontor.node.config;

import java.util.Map;
import kontor.connectors.webhook.ReceiverSettings;

/**
 * The configuration of webhooks.
 *
 * @param incoming those of providers, by name
 */
public record WebhookSettings(Map<String, ReceiverSettings> incoming) {
    /** The defaults. */
    public static final WebhookSettings NONE = new WebhookSettings(Map.of());
}
