/**
 * Webhooks in both directions: their ports, and the rules that deliver events to subscribers. Begin with
 * {@link kontor.kernel.webhook.IncomingWebhook} for incoming ones, and {@link kontor.kernel.webhook.ForwardRule} for
 * outgoing ones.
 */
@PublicApi
@NullMarked
package kontor.kernel.webhook;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
