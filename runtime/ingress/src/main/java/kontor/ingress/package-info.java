/**
 * A node's HTTP server and its settings; the packages inside implement it, and are not an API. Begin with
 * {@link kontor.ingress.Ingress}, which assembles the routes and starts the server.
 */
@PublicApi
@NullMarked
package kontor.ingress;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
