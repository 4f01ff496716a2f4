/**
 * Internal: the ports of a {@link kontor.kernel.backend.Backend}, which only keeps rows, and everything that makes a store of them. Begin
 * with {@link kontor.kernel.backend.BackendStore}.
 */
@NullMarked
package kontor.kernel.backend;

import org.jspecify.annotations.NullMarked;
