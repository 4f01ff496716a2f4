/** The vocabulary of the benchmarks' businesses. Begin with {@link Counter}. */
@NullMarked
@Vocabulary
package kontor.bench.words;

import kontor.sdk.Vocabulary;
import org.jspecify.annotations.NullMarked;
