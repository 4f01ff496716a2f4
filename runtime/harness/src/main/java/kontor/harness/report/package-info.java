/** The results of a benchmark as tables and plots. Begin with {@link Report}. */
@NullMarked
package kontor.harness.report;

import org.jspecify.annotations.NullMarked;
