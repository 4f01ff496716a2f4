/**
 * Internal: everything that a store holds, in a form that no store owns. Begin with {@link kontor.kernel.archive.Item}, and see
 * docs/internals/archive.md.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.archive;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
