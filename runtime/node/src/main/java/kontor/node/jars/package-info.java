/**
 * The files of a release: the node's own copies of the jars that it was given, and of the libraries inside them. Start
 * at {@link kontor.node.jars.JarCopies}. Internal.
 */
@NullMarked
package kontor.node.jars;

import org.jspecify.annotations.NullMarked;
