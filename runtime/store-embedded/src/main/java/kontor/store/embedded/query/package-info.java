/**
 * Reads of shards, messages, runs and entities, and SQLite's dialect for filters and sorts. Begin with {@link ReaderPool},
 * which runs them.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.query;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
