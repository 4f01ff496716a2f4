/**
 * The connectors through which rules reach the outside world: mail, Slack and API keys here, the others in subpackages. Begin
 * with {@link KeysConnector}, the smallest implementation of {@link kontor.kernel.port.Connector};
 * {@code docs/internals/connectors.md} explains how to add one.
 */
@PublicApi
@NullMarked
package kontor.connectors;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
