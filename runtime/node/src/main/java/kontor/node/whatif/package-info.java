/**
 * Internal. Backtests and forecasts: a {@link kontor.node.whatif.Copy} of a store runs in virtual time, in a world that is
 * {@link kontor.node.whatif.SwitchedOff}.
 * Begin with {@link kontor.node.whatif.Forecast}, the smaller of the two; see docs/internals/what-if.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.whatif;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
