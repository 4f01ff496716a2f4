/**
 * Requests, replies, routes and problems as handlers see them, and the parsing of paths, queries and headers. Begin
 * with {@link kontor.ingress.http.Route}.
 */
@NullMarked
package kontor.ingress.http;

import org.jspecify.annotations.NullMarked;
