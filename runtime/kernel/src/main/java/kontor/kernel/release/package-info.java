/**
 * Releases as data, and the effect of a new release on the runs and rows of a store. Begin with
 * {@link kontor.kernel.release.ChangeCheck}.
 */
@NullMarked
package kontor.kernel.release;

import org.jspecify.annotations.NullMarked;
