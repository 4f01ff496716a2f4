package kontor.ingress;

import java.util.Map;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.kernel.webhook.Subscribers;
import org.jspecify.annotations.Nullable;

/**
 * The webhooks of a node.
 *
 * @param incoming the webhooks from providers, by name
 * @param subscribers the webhooks to partners; null if the node has no subscriptions
 */
public record Webhooks(
        Map<String, IncomingWebhook> incoming, @Nullable Subscribers subscribers) {
    /** No webhooks. */
    public static final Webhooks NONE = new Webhooks(Map.of(), null);
}
