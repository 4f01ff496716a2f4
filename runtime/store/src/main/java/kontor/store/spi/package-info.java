/**
 * Internal: the interfaces through which a kind of store is configured, opened and examined. Begin with
 * {@link kontor.store.spi.StoreProvider}, and see docs/internals/adding-a-store.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.spi;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
