/** Starts a run that is ready, or holds it and keeps its place. Begin with {@code Dispatcher}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.scheduling;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
