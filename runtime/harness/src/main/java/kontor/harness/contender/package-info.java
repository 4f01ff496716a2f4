/** The programs that are measured: Kontor and its peers. Begin with {@link Contender}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.contender;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
