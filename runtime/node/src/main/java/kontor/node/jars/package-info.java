/**
 * The files of a release: the node's own copies of the jars that it was given, and of the libraries inside them.
 * Internal. Begin with {@link kontor.node.jars.JarCopies}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.jars;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
