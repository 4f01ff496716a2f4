/**
 * Internal. Shows backtests and forecasts. Begin with {@link kontor.node.cli.whatif.Sheet}, which a view fills, and
 * which is printed or becomes a page.
 */
@NullMarked
package kontor.node.cli.whatif;

import org.jspecify.annotations.NullMarked;
