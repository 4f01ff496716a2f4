/**
 * Internal. The compact forms in which stores keep what they never search: causes, steps and long JSON. {@link
 * kontor.store.packed.Packer} writes numbers, times and texts, and {@link kontor.store.packed.Deflation} replaces repeated bytes by
 * references, also to a base that is stored elsewhere. These forms are part of the stores' formats.
 */
@NullMarked
package kontor.store.packed;

import org.jspecify.annotations.NullMarked;
