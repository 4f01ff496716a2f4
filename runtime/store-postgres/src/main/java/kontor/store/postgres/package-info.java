/**
 * Internal: the store on PostgreSQL. One writer a node puts the waiting records of all its shards into one transaction, fenced by their
 * epochs. Begin with {@link kontor.store.postgres.PostgresProvider}, and see docs/internals/postgres.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.postgres;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
