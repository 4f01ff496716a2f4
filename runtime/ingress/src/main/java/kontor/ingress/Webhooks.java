package kontor.ingress;

import java.util.Map;
import kontor.kernel.webhook.IncomingWebhook;

/**
 * The webhooks of a node.
 *
 * @param incoming those of providers, by name
 */
public record Webhooks(Map<String, IncomingWebhook> incoming) {
    /** No webhooks. */
    public static final Webhooks NONE = new Webhooks(Map.of());
}
