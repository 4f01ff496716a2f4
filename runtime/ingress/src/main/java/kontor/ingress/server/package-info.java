/**
 * The path between the socket and a route: connections on Helidon, their timeouts, and the checks on every request.
 * Begin with {@link kontor.ingress.server.RequestHandler}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.server;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
