/** The results of a benchmark as tables and plots. Begin with {@link Report}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.report;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
