/**
 * The routes for operating a node: runs, schedules, releases, keys, sign-in, health and the console. Begin with
 * {@link kontor.ingress.routes.operations.RunsRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.operations;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
