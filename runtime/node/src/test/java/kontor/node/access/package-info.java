/** Roles, stored keys and sign-in, tested on a node as its callers use it. */
@NullMarked
package kontor.node.access;

import org.jspecify.annotations.NullMarked;
