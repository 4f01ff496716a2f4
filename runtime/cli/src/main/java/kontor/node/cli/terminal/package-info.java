/**
 * Output and prompts for a person at a terminal: tables, progress, times, and text without control characters. Begin with
 * {@link kontor.node.cli.terminal.TextTable}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.cli.terminal;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
