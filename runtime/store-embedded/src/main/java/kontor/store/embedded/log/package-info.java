/**
 * The store's own log and its single writer: group commit, replay after a crash, and the handling of a full disk ({@link FullDisk}).
 * Begin with {@link LogWriter}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.log;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
