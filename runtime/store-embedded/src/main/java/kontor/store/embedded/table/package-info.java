/**
 * The statements that write shards, messages, runs and entities to the tables, within the writer's transaction. Begin with
 * {@link SqliteRowAccess}.
 */
@NullMarked
package kontor.store.embedded.table;

import org.jspecify.annotations.NullMarked;
