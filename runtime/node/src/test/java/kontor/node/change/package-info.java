/** Businesses that are edited while their runs sleep. */
@NullMarked
package kontor.node.change;

import org.jspecify.annotations.NullMarked;
