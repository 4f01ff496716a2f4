/** JMH benchmarks of the kernel's hot paths. Begin with {@link ShardBenchmark}. */
@NullMarked
package kontor.harness.micro;

import org.jspecify.annotations.NullMarked;
