/** What the parts of a shard share: its context and pauses, the table of transitions, and the ways to other shards and to stored runs. Begin with {@code Transition}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.core;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
