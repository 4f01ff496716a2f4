/**
 * The layer over the Cassandra driver: sessions, statements, retries, and reads that survive tombstones. Begin with
 * {@link Cql}.
 */
@NullMarked
package kontor.store.cassandra.cql;

import org.jspecify.annotations.NullMarked;
