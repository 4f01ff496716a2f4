/** Selections of runs, and the stored state of the jobs that operate on them; see docs/internals/jobs.md. Begin with {@link kontor.kernel.job.RunJob}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.job;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
