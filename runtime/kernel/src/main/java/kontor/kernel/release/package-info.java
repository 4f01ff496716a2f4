/** Releases as data, and what a new one means for the runs and rows of a store. Begin with {@link kontor.kernel.release.ChangeCheck}. */
@NullMarked
package kontor.kernel.release;

import org.jspecify.annotations.NullMarked;
