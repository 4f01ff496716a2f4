/**
 * Internal: the ports of a {@link kontor.kernel.backend.Backend}, which only keeps rows, and everything that makes a store of them. Begin
 * with {@link kontor.kernel.backend.BackendStore}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.backend;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
