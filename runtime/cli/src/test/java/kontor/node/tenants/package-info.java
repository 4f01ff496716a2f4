/** Policies and live queries with the commands, and on the shared stores. */
@NullMarked
package kontor.node.tenants;

import org.jspecify.annotations.NullMarked;
