/**
 * {@code api.stripe}: payments, refunds and connected accounts, through Stripe's own client. Begin with {@link StripeConnector}.
 */
@PublicApi
@NullMarked
package kontor.connectors.stripe;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
