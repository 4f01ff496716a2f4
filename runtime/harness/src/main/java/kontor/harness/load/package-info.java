/** HTTP clients: a cheap one for load, a plain one for everything else. */
@NullMarked
package kontor.harness.load;

import org.jspecify.annotations.NullMarked;
