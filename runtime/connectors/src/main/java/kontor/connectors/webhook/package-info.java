/** Verifies the webhooks of providers, and signs and sends those for subscribers. */
@NullMarked
package kontor.connectors.webhook;

import org.jspecify.annotations.NullMarked;
