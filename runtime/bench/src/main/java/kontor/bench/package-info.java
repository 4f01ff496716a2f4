/** The businesses that the benchmarks run. Begin with {@link CounterBusiness}. */
@NullMarked
package kontor.bench;

import org.jspecify.annotations.NullMarked;
