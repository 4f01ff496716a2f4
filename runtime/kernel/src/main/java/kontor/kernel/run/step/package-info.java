/** The operations of the SDK as steps: entities, queries, messages, files, models, branches and own code. Begin with {@code EntitySteps}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.run.step;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
