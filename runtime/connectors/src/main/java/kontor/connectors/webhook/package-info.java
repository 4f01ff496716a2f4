/**
 * Verifies the webhooks of providers, and signs and sends those for subscribers. Begin with {@link Receiver} or {@link Sender}.
 */
@PublicApi
@NullMarked
package kontor.connectors.webhook;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
