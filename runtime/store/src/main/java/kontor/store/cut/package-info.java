/**
 * Internal: the consistent copy of a shared store while its nodes write. Begin with {@link kontor.store.cut.Cut}; the protocol is in
 * docs/internals/cut.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cut;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
