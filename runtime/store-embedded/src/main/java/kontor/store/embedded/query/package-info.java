/**
 * Reads of shards, messages, runs and entities, and the translation of filters and sorts into SQL. Begin with {@link ReaderPool},
 * which runs them.
 */
@NullMarked
package kontor.store.embedded.query;

import org.jspecify.annotations.NullMarked;
