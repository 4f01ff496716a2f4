/**
 * A whole node in one thread of control and in virtual time, on which rehearsals and simulations run. Begin with
 * {@link VirtualNode}.
 */
@PublicApi
@NullMarked
package kontor.testkit.virtual;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
