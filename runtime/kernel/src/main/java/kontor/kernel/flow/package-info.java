/**
 * Flow control: the gates that a run passes before it executes, as described in docs/internals/flow-control.md. Begin
 * with {@link kontor.kernel.flow.Gates}.
 */
@PublicApi
@NullMarked
package kontor.kernel.flow;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
