/** The command {@code ./kontor bench}. Begin with {@link Bench}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
