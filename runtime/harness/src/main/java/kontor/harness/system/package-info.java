/** Processes, folders, and the operating system's counters. */
@NullMarked
package kontor.harness.system;

import org.jspecify.annotations.NullMarked;
