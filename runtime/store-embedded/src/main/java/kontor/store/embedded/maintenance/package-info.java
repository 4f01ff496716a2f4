/**
 * Work other than reads and writes: the checks at startup, pruning, rebuilding rows, verification and reclaiming disk space. Begin
 * with {@link StoreStartup} for opening a store, and with {@link Housekeeping} for the rest.
 */
@NullMarked
package kontor.store.embedded.maintenance;

import org.jspecify.annotations.NullMarked;
