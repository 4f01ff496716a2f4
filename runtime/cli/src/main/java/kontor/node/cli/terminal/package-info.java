/**
 * Output and prompts for a person at a terminal: tables, progress, times, and text without control characters. Begin with
 * {@link kontor.node.cli.terminal.TextTable}.
 */
@NullMarked
package kontor.node.cli.terminal;

import org.jspecify.annotations.NullMarked;
