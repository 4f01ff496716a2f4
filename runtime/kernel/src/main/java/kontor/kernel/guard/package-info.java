/**
 * Keeps a business's code from harming the node, whatever it throws and however long it takes. Internal. Begin with
 * {@link kontor.kernel.guard.Guard}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.guard;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
