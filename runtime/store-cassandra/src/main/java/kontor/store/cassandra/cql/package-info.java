/**
 * The layer over the Cassandra driver: sessions, statements, retries, and reads that survive tombstones. Begin with
 * {@link Cql}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.cql;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
