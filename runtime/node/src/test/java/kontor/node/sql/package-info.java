/** {@code api.sql} on whole nodes, with real databases. */
@NullMarked
package kontor.node.sql;

import org.jspecify.annotations.NullMarked;
