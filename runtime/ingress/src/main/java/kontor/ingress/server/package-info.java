/**
 * The path between the socket and a route: connections on Helidon, their timeouts, and the checks on every request.
 * Begin with {@link kontor.ingress.server.RequestHandler}.
 */
@NullMarked
package kontor.ingress.server;

import org.jspecify.annotations.NullMarked;
