/**
 * Classes of the node that each release's class loader defines for itself, because they must see that release's
 * libraries. The node knows them only by name and by an interface. Internal.
 * Begin with {@link kontor.node.guest.DriverRemoval}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.guest;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
