/**
 * The settings, secrets and open clients that a node provides to a business's own code. Internal. Begin with
 * {@link kontor.kernel.provision.Settings}.
 */
@NullMarked
package kontor.kernel.provision;

import org.jspecify.annotations.NullMarked;
