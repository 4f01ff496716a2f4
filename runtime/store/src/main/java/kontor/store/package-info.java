/**
 * Code that all stores share; each store is a module of its own. Begin with {@link kontor.store.spi.StoreProvider}, which opens one, and
 * {@link kontor.store.journal.JournalStore}, which each implements.
 */
@PublicApi
@NullMarked
package kontor.store;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
