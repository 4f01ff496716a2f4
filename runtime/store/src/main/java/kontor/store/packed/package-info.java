/**
 * Internal: the compact forms of values that stores never search, such as causes, steps and long JSON. Begin with {@link
 * kontor.store.packed.Packer}, which writes numbers, times and texts. {@link kontor.store.packed.Deflation} replaces repeated bytes by
 * references, also to a base that is stored elsewhere. These forms are part of the stores' formats.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.packed;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
