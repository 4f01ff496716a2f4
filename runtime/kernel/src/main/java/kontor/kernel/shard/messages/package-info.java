/** Accepts messages, delayed messages and ticks, and creates their runs. Begin with {@code Inbox}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.messages;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
