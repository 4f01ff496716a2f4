/** Rules as behaviours, and the threads that execute their bodies. Begin with {@code RuleBehavior}. */
@ApiStatus.Internal
@NullMarked
package kontor.pekko.rule;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
