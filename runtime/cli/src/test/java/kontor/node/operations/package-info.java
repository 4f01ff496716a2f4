/** What operators do with real stores: copies, failovers, backups, restores and moves. */
@NullMarked
package kontor.node.operations;

import org.jspecify.annotations.NullMarked;
