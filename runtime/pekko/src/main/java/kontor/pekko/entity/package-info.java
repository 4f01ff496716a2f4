/** Entities as sharded, event-sourced actors. Begin with {@code EventSourcedEntity}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.entity;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
