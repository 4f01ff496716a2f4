/** Runs a real Cassandra for tests, in a separate process. Begin with {@link CassandraServer}. */
@NullMarked
package kontor.testkit.cassandra;

import org.jspecify.annotations.NullMarked;
