/** The actors of a shard and of its scheduler, and its ownership. Begin with {@code ShardActor}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.shard;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
