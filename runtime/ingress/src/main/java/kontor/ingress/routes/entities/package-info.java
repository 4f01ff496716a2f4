/**
 * The routes that read and write entities: {@code /db}, {@code /import} and {@code /verify}. Begin with
 * {@link kontor.ingress.routes.entities.DbRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.entities;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
