/** The workloads, each with the check of its result. */
@NullMarked
package kontor.harness.workload;

import org.jspecify.annotations.NullMarked;
