/** New projects, and running them while they are edited. */
@NullMarked
package kontor.node.dev;

import org.jspecify.annotations.NullMarked;
