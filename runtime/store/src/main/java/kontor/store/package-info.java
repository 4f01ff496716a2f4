/**
 * Code that all stores share; each store is a module of its own. Begin with {@link kontor.store.spi.StoreProvider}, which opens one, and
 * {@link kontor.store.journal.JournalStore}, which each implements.
 */
@NullMarked
package kontor.store;

import org.jspecify.annotations.NullMarked;
