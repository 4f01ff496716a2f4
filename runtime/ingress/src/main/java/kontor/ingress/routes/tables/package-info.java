/**
 * The routes behind the console's tables and forms: {@code /layouts}, {@code /sums} and {@code /workbooks}. They read
 * through the store's pages of rows, so they work on every store and on personal fields. Begin with
 * {@link kontor.ingress.routes.tables.TableRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.tables;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
