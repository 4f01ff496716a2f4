/** The end of a shard's log, and the log that the shards of a node share during transactions. Begin with {@code LogTail}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.log;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
