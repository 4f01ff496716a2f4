/**
 * The business that every node runs, which implements the built-in words in the language itself. Begin with
 * {@link kontor.kernel.builtin.BuiltIn}.
 *
 * <p>The names of classes, methods and fields that a rule reaches here, and its string constants, are part of the
 * rule's fingerprint. Changing one blocks the runs that an upgrade interrupts (KON-5103), because no release retains
 * the node's earlier code.
 */
@PublicApi
@NullMarked
package kontor.kernel.builtin;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
