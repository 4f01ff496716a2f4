/**
 * The routes behind the console's tables and forms: {@code /layouts}, {@code /sums} and {@code /workbooks}. Begin with
 * {@link kontor.ingress.routes.tables.TableRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.tables;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
