/** The command {@code ./kontor bench}. Begin with {@link Bench}. */
@NullMarked
package kontor.harness;

import org.jspecify.annotations.NullMarked;
