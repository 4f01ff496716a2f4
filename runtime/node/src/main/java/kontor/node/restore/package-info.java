/**
 * Notices that a store was restored, and says what that brings back. Begin with {@link kontor.node.restore.Timelines}.
 */
@NullMarked
package kontor.node.restore;

import org.jspecify.annotations.NullMarked;
