/**
 * Stores releases, deploys them, and loads older ones on demand. Begin with {@link kontor.node.release.Deployments}.
 */
@NullMarked
package kontor.node.release;

import org.jspecify.annotations.NullMarked;
