/**
 * Live queries: reads under {@code /db} that are repeated whenever a write may have changed their result, and sent as server-sent events.
 * Begin with {@link kontor.ingress.routes.live.LiveRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.live;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
