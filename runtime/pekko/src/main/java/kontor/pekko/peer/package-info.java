/** Messages to the shards of other nodes, and their form on the wire. Begin with {@code Peers}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.peer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
