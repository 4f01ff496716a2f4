/** Webhooks in both directions: their ports, and the rules that deliver events to subscribers. */
@NullMarked
package kontor.kernel.webhook;

import org.jspecify.annotations.NullMarked;
