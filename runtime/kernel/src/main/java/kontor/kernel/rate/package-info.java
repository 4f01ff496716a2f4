/** Rate limiting with token buckets. Begin with {@link kontor.kernel.rate.Buckets}. */
@PublicApi
@NullMarked
package kontor.kernel.rate;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
