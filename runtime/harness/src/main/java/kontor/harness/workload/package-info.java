/** The workloads, each with the check of its result. Begin with {@link Workload}. */
@NullMarked
package kontor.harness.workload;

import org.jspecify.annotations.NullMarked;
