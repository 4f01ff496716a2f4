/**
 * Releases as data, and the effect of a new release on the runs and rows of a store. Begin with
 * {@link kontor.kernel.release.ChangeCheck}.
 */
@PublicApi
@NullMarked
package kontor.kernel.release;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
