/** The way from the HTTP API to the shards. Begin with {@code LocalGateway}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.gateway;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
