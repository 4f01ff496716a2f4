/**
 * Stands in for Stripe, Shippo and a supplier during development: no money moves, and no parcel ships. Begin with
 * {@link Sandbox}.
 */
@PublicApi
@NullMarked
package kontor.connectors.sandbox;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
