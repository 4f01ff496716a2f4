/** The workloads, each with the check of its result. Begin with {@link Workload}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.workload;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
