/** Tells waits, streams and live queries about new messages and writes. Begin with {@code MessageMatcher}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.feed;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
