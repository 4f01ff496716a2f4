/**
 * Notices that a store was restored, and says what that brings back. Begin with {@link kontor.node.restore.Timelines};
 * {@link kontor.node.restore.AfterRestore} ends a restore from a backup's place, and pauses the store. Internal.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.restore;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
