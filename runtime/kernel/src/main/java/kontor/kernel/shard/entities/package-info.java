/** The requests of a shard's runs to entities, and both sides of a transaction. Begin with {@code Coordinator}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.shard.entities;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
