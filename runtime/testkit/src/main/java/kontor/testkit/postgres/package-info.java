/** Runs a real PostgreSQL for tests, in a separate process. Begin with {@link PostgresServer}. */
@PublicApi
@NullMarked
package kontor.testkit.postgres;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
