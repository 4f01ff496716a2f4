/**
 * The command line: commands that call a running node over HTTP, and some that work on its data folder. Begin with
 * {@link kontor.node.cli.Commands}.
 */
@NullMarked
package kontor.node.cli;

import org.jspecify.annotations.NullMarked;
