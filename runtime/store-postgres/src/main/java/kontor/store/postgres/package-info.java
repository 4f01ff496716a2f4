/**
 * Internal: the store on PostgreSQL. One writer a node puts the waiting records of all its shards into one transaction, fenced by their
 * epochs. Begin with {@link kontor.store.postgres.PostgresProvider}, and see docs/internals/postgres.md.
 */
@NullMarked
package kontor.store.postgres;

import org.jspecify.annotations.NullMarked;
