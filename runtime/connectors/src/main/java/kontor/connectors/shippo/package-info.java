/**
 * {@code api.shippo}: shipments and labels, without Shippo's own client ({@code docs/internals/connectors.md} says why). Begin
 * with {@link ShippoConnector}.
 */
@PublicApi
@NullMarked
package kontor.connectors.shippo;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
