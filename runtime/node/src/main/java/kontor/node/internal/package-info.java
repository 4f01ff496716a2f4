/**
 * Helpers that several packages of the node share, and that are not part of its API. Begin with
 * {@link kontor.node.internal.Folders}.
 */
@NullMarked
package kontor.node.internal;

import org.jspecify.annotations.NullMarked;
