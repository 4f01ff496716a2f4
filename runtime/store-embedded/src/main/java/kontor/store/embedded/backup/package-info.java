/**
 * Internal: the continuous backup, a base copy and every change behind it. Begin with {@link Recorder}, which spools the changes;
 * {@link Shipping} sends them, and {@link EmbeddedBackup} reads them back. See docs/internals/backup.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.backup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
