/** The programs that are measured: Kontor and its peers. */
@NullMarked
package kontor.harness.contender;

import org.jspecify.annotations.NullMarked;
