/**
 * Webhooks in both directions: their ports, and the rules that deliver events to subscribers. Begin with
 * {@link kontor.kernel.webhook.IncomingWebhook} for incoming ones, and {@link kontor.kernel.webhook.ForwardRule} for
 * outgoing ones.
 */
@NullMarked
package kontor.kernel.webhook;

import org.jspecify.annotations.NullMarked;
