/**
 * Helpers that several packages of the node share, and that are not part of its API. Begin with
 * {@link kontor.node.internal.Folders}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.internal;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
