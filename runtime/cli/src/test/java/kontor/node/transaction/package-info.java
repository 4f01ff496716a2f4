/** Transactions on a whole node: under contention, with personal data, and in stores that are restored or moved midway. */
@NullMarked
package kontor.node.transaction;

import org.jspecify.annotations.NullMarked;
