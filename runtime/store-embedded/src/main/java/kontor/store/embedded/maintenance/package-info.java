/**
 * Work other than reads and writes: the checks at startup, pruning and reclaiming disk space. Begin with {@link StoreStartup}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.maintenance;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
