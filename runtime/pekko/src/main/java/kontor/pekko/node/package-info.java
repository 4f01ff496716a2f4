/** The services and helpers that the actors of a node share. Begin with {@code NodeContext}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
