/**
 * Internal: the consistent copy of a shared store while its nodes write. Begin with {@link kontor.store.cut.Cut}; the protocol is in
 * docs/internals/cut.md.
 */
@NullMarked
package kontor.store.cut;

import org.jspecify.annotations.NullMarked;
