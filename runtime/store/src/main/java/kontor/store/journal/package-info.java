/**
 * The Pekko Persistence plugins (journal, snapshots, queries), and the operations that a node needs from a store in addition to the kernel's port.
 * Begin with {@link JournalStore}.
 */
@PublicApi
@NullMarked
package kontor.store.journal;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
