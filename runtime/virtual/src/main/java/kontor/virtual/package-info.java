/** The default answers and the files of a node in virtual time, for rehearsals, backtests and forecasts. Begin with {@link kontor.virtual.DefaultAnswers}. */
@ApiStatus.Internal
@NullMarked
package kontor.virtual;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
