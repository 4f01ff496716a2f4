/** The in-memory store of rehearsals and simulations. Begin with {@link MemoryStore}. */
@NullMarked
package kontor.testkit.memory;

import org.jspecify.annotations.NullMarked;
