/**
 * The tables of entities (rows, events, unique values and vector columns), their schema changes, and the row changes
 * for an entity's write. Begin with {@link NounTable}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.entity;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
