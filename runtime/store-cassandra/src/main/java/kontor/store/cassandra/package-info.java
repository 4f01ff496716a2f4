/**
 * The store of a cluster, on Cassandra: each shard has a log to which only its owner can append, and the tables follow
 * the log. Begin with {@link CassandraStore}.
 *
 * <p>The subpackages are internal; see docs/internals/cassandra.md.
 */
@PublicApi
@NullMarked
package kontor.store.cassandra;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
