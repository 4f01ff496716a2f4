/**
 * Row-level security. {@link kontor.kernel.policy.Policies} are the checked policies of a release, and {@link kontor.kernel.policy.Grants}
 * are those of one caller. Begin with {@link kontor.kernel.policy.RowScope}, which turns them into a filter and a projection.
 */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.policy;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
