/**
 * The business that every node runs, which implements the built-in words in the language itself. Begin with
 * {@link kontor.kernel.builtin.BuiltIn}.
 *
 * <p>No release retains the node's earlier code, so these rules must continue its runs. Put a new or changed step behind a
 * {@code BuiltInVersion}.
 */
@PublicApi
@NullMarked
package kontor.kernel.builtin;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
