/** Runs a real Cassandra for tests, in a separate process. Begin with {@link CassandraServer}. */
@PublicApi
@NullMarked
package kontor.testkit.cassandra;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
