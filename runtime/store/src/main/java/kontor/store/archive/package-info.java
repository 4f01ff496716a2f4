/**
 * Internal: reads and fills a whole store as items, its plain journal included. Begin with {@link kontor.store.archive.StoreArchive}, and
 * see docs/internals/archive.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.archive;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
