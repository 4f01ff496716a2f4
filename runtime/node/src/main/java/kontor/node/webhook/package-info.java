/**
 * The webhooks of a running node: its subscriptions, their secrets, and the delivery of their events. Begin with
 * {@link kontor.node.webhook.NodeWebhooks}.
 */
@NullMarked
package kontor.node.webhook;

import org.jspecify.annotations.NullMarked;
