/** The command {@code ./kontor bench}. */
@NullMarked
package kontor.harness;

import org.jspecify.annotations.NullMarked;
