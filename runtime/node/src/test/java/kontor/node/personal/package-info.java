/** Personal data and forgetting, on a whole node. */
@NullMarked
package kontor.node.personal;

import org.jspecify.annotations.NullMarked;
