/**
 * Requests, replies, routes and problems as handlers see them, and the parsing of paths, queries and headers. Begin
 * with {@link kontor.ingress.http.Route}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.http;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
