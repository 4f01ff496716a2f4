/**
 * Stands in for Stripe, Shippo and a supplier during development: no money moves, and no parcel ships. Begin with
 * {@link Sandbox}.
 */
@NullMarked
package kontor.connectors.sandbox;

import org.jspecify.annotations.NullMarked;
