/**
 * The statements that write shards, messages, runs and entities to the tables, within the writer's transaction. Begin with
 * {@link SqliteRowAccess}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.table;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
