/** Flow control: the gates that a run passes before it executes. Described in docs/internals/flow-control.md. */
@NullMarked
package kontor.kernel.flow;

import org.jspecify.annotations.NullMarked;
