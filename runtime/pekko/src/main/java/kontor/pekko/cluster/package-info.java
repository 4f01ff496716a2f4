/** How nodes find each other, share the shards, and take over from one that has died. Begin with {@code Membership}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
