/** Deletes entities with their histories, on request or when they expire. Begin with {@link kontor.kernel.purge.RowPurge}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.purge;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
