/** Agents on a whole node, with a provider on this machine. */
@NullMarked
package kontor.node.agent;

import org.jspecify.annotations.NullMarked;
