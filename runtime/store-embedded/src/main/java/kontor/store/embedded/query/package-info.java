/**
 * Reads of shards, messages, runs and entities, and SQLite's dialect for filters and sorts. Begin with {@link ReaderPool},
 * which runs them.
 */
@NullMarked
package kontor.store.embedded.query;

import org.jspecify.annotations.NullMarked;
