/** Policies and live queries on whole nodes. */
@NullMarked
package kontor.node.policy;

import org.jspecify.annotations.NullMarked;
