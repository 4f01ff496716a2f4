/**
 * Stores releases, deploys them, and loads older ones on demand. Begin with {@link kontor.node.release.Deployments}.
 */
@PublicApi
@NullMarked
package kontor.node.release;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
