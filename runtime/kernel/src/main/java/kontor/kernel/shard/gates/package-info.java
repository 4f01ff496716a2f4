/** Takes a shard's runs through the gates of flow control, and forms batches. Begin with {@code Passes}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.gates;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
