/**
 * The dependencies and JSON views that the routes share; the routes themselves are in the packages inside. Begin with
 * {@link kontor.ingress.routes.ApiContext}.
 */
@NullMarked
package kontor.ingress.routes;

import org.jspecify.annotations.NullMarked;
