/**
 * SQLite itself: connections, the native library, checkpoints and checks of its write-ahead log (WAL), and the store's metrics.
 * Begin with {@link SqlConnection}.
 */
@NullMarked
package kontor.store.embedded.sqlite;

import org.jspecify.annotations.NullMarked;
