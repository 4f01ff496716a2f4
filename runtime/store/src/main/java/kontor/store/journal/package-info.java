/** Pekko Persistence for entities, and what a node needs of a store beside the port. */
@NullMarked
package kontor.store.journal;

import org.jspecify.annotations.NullMarked;
