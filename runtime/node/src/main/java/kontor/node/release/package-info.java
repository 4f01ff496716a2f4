/** Keeps releases in the store, deploys them and loads them again. Begin with {@link kontor.node.release.Deployments}. */
@NullMarked
package kontor.node.release;

import org.jspecify.annotations.NullMarked;
