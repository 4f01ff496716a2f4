/**
 * Code that both stores share; the stores themselves are in {@code embedded} and {@code cassandra}. Begin with
 * {@link kontor.store.journal.JournalStore}, which both implement.
 */
@NullMarked
package kontor.store;

import org.jspecify.annotations.NullMarked;
