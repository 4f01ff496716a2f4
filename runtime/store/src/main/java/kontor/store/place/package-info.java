/** Internal: the places that hold backups, a folder or S3-compatible storage. Begin with {@link kontor.store.place.Places}. */
@ApiStatus.Internal
@NullMarked
package kontor.store.place;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
