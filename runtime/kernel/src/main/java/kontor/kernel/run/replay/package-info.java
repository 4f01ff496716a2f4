/** Replays the recorded steps of a run, and records new ones. Begin with {@code RunJournal}, then read the kinds of steps in {@code Steps}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.run.replay;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
