/**
 * Verifies the webhooks of providers, and signs and sends those for subscribers. Begin with {@link Receiver} or {@link Sender}.
 */
@NullMarked
package kontor.connectors.webhook;

import org.jspecify.annotations.NullMarked;
