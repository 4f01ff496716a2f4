/** Starts and counts the branches and rows of a run. Begin with {@code EachSteps}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.children;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
