/**
 * The webhooks of a running node: its subscriptions, their secrets, and the delivery of their events. Begin with
 * {@link kontor.node.webhook.NodeWebhooks}.
 */
@PublicApi
@NullMarked
package kontor.node.webhook;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
