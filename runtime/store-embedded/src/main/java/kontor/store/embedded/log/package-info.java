/**
 * The store's own log and its single writer: group commit, replay after a crash, and the handling of a full disk ({@link FullDisk}).
 * Begin with {@link LogWriter}.
 */
@NullMarked
package kontor.store.embedded.log;

import org.jspecify.annotations.NullMarked;
