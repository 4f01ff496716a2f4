/**
 * The interfaces between the kernel and its surroundings: the store, connectors, the gateway, metrics and traces. Begin
 * with {@link kontor.kernel.port.Store}.
 */
@NullMarked
package kontor.kernel.port;

import org.jspecify.annotations.NullMarked;
