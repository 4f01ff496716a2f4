/**
 * The routes that read and write entities: {@code /db}, {@code /import} and {@code /verify}. Begin with
 * {@link kontor.ingress.routes.entities.DbRoutes}.
 */
@NullMarked
package kontor.ingress.routes.entities;

import org.jspecify.annotations.NullMarked;
