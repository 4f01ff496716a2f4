/** Rate limiting with token buckets. Begin with {@link kontor.kernel.rate.Buckets}. */
@NullMarked
package kontor.kernel.rate;

import org.jspecify.annotations.NullMarked;
