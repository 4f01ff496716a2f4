/** Runs a real S3 server for tests, in a separate process. Begin with {@link S3Server}. */
@NullMarked
package kontor.testkit.s3;

import org.jspecify.annotations.NullMarked;
