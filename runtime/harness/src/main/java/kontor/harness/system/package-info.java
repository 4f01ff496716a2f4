/** Processes, folders, and the operating system's counters. Begin with {@link Child}. */
@ApiStatus.Internal
@NullMarked
package kontor.harness.system;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
