/**
 * The protocol of {@code api.sql}, on a connection that a node or a rehearsal hands in: it opens none, and has no clock
 * and no thread. Internal. Begin with {@link kontor.kernel.sql.KeyedTransaction}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.sql;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
