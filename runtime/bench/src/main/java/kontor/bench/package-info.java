/** The businesses that the benchmarks run. Begin with {@link CounterBusiness}. */
@ApiStatus.Internal
@NullMarked
package kontor.bench;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
