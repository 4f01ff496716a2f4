package kontor.node;

import java.util.Map;
import java.util.TreeMap;
import kontor.connectors.webhook.Receiver;
import kontor.ingress.Deployed;
import kontor.ingress.Webhooks;
import kontor.kernel.model.Model;
import kontor.kernel.model.SenderFilter;
import kontor.kernel.model.WebhookWords;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.node.config.WebhookSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The webhooks of a running node. */
final class NodeWebhooks {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWebhooks.class);

    private final Map<String, IncomingWebhook> incoming = new TreeMap<>();

    NodeWebhooks(WebhookSettings settings) {
        settings.incoming().forEach((name, one) -> incoming.put(name, new Receiver(one)));
    }

    /** A release with the node's webhooks. Warns where its rules and the configuration do not fit together. */
    Deployed addTo(Deployed deployed) {
        warn(deployed.model());
        return deployed.with(new Webhooks(incoming));
    }

    private void warn(Model model) {
        if (!WebhookWords.receives(model)) {
            if (!incoming.isEmpty()) {
                LOG.warn(
                        "KON-1604 the webhooks {} are not served, because a business has a Webhook.received of its"
                                + " own; give that verb another name",
                        incoming.keySet());
            }
            return;
        }
        for (var rule : model.rulesFor(IncomingWebhook.RECEIVED)) {
            if (rule.when() instanceof SenderFilter filter && !incoming.containsKey(filter.sender())) {
                LOG.warn(
                        "KON-1605 {} listens to the webhook '{}', but kontor.webhooks has only {}; configure it, or"
                                + " fix the name",
                        rule.name(),
                        filter.sender(),
                        incoming.keySet());
            }
        }
    }
}
