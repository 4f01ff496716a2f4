/**
 * Internal. Shows backtests and forecasts. Begin with {@link kontor.node.cli.whatif.Sheet}, which a view fills, and
 * which is printed or becomes a page.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.cli.whatif;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
