/**
 * The Pekko Persistence plugins (journal, snapshots, queries), and the operations that a node needs from a store in addition to the kernel's port.
 * Begin with {@link JournalStore}.
 */
@NullMarked
package kontor.store.journal;

import org.jspecify.annotations.NullMarked;
