/** The in-memory store of rehearsals and simulations. Begin with {@link MemoryStore}. */
@PublicApi
@NullMarked
package kontor.testkit.memory;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
