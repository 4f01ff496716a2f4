/**
 * The files of a business: their bytes in a place, and an entry for each in the plain journal; see docs/internals/files.md. Internal. Begin
 * with {@link kontor.store.content.PlacedFiles}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.content;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
