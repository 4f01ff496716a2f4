/** Runs a real PostgreSQL for tests, in a separate process. Begin with {@link PostgresServer}. */
@NullMarked
package kontor.testkit.postgres;

import org.jspecify.annotations.NullMarked;
