/** Ends, suspends and continues runs, and applies manual operations. Begin with {@code Attempts}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.lifecycle;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
