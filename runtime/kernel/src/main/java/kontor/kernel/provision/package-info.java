/**
 * The settings, secrets and open clients that a node provides to a business's own code. Internal. Begin with
 * {@link kontor.kernel.provision.Settings}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.provision;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
