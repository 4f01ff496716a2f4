/**
 * {@code api.stripe}: payments, refunds and connected accounts, through Stripe's own client. Begin with {@link StripeConnector}.
 */
@NullMarked
package kontor.connectors.stripe;

import org.jspecify.annotations.NullMarked;
