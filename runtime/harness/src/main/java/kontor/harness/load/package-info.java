/** HTTP clients: a cheap one for load, a plain one for everything else. Begin with {@link LoadGenerator}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.load;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
