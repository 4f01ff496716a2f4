/** JMH benchmarks of the kernel's hot paths. Begin with {@link ShardBenchmark}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.micro;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
