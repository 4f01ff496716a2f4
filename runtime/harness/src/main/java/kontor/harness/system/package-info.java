/** Processes, folders, and the operating system's counters. Begin with {@link Child}. */
@NullMarked
package kontor.harness.system;

import org.jspecify.annotations.NullMarked;
