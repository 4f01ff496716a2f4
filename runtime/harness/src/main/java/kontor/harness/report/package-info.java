/** Figures, tables and plots. */
@NullMarked
package kontor.harness.report;

import org.jspecify.annotations.NullMarked;
