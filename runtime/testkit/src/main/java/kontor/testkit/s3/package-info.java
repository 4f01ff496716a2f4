/** Runs a real S3 server for tests, in a separate process. Begin with {@link S3Server}. */
@PublicApi
@NullMarked
package kontor.testkit.s3;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
