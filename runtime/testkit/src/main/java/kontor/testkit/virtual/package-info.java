/**
 * A whole node in one thread of control and in virtual time, on which rehearsals and simulations run. Begin with
 * {@link VirtualNode}.
 */
@NullMarked
package kontor.testkit.virtual;

import org.jspecify.annotations.NullMarked;
