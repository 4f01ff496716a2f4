/**
 * The files of a release: the node's own copies of the jars that it was given, and of the libraries inside them.
 * Internal. Begin with {@link kontor.node.jars.JarCopies}.
 */
@NullMarked
package kontor.node.jars;

import org.jspecify.annotations.NullMarked;
