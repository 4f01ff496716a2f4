/** The programs that are measured: Kontor and its peers. Begin with {@link Contender}. */
@NullMarked
package kontor.harness.contender;

import org.jspecify.annotations.NullMarked;
