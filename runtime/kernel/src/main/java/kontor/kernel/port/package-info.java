/**
 * The interfaces between the kernel and its surroundings: the store, connectors, the gateway, metrics and traces. Begin
 * with {@link kontor.kernel.port.Store}.
 */
@PublicApi
@NullMarked
package kontor.kernel.port;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
