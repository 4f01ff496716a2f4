/**
 * The dependencies and JSON views that the routes share; the routes themselves are in the packages inside. Begin with
 * {@link kontor.ingress.routes.ApiContext}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
