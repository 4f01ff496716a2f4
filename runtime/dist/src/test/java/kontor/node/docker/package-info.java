/** Checks that the files in {@code docker/} fit each other and the node. */
@NullMarked
package kontor.node.docker;

import org.jspecify.annotations.NullMarked;
