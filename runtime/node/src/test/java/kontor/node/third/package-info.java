/** A third kind of store, in memory, which proves that a store needs no change in the node. */
@NullMarked
package kontor.node.third;

import org.jspecify.annotations.NullMarked;
