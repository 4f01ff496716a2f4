/** HTTP clients: a cheap one for load, a plain one for everything else. Begin with {@link LoadGenerator}. */
@NullMarked
package kontor.harness.load;

import org.jspecify.annotations.NullMarked;
