/**
 * SQLite itself: connections, the native library, checkpoints and checks of its write-ahead log (WAL), and the store's metrics.
 * Begin with {@link SqlConnection}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.sqlite;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
