/** JMH benchmarks of the kernel's hot pieces. */
@NullMarked
package kontor.harness.micro;

import org.jspecify.annotations.NullMarked;
