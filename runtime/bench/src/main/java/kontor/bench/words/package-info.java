/** The vocabulary of the benchmarks' businesses. Begin with {@link Counter}. */
@ApiStatus.Internal
@NullMarked
@Vocabulary
package kontor.bench.words;

import kontor.sdk.Vocabulary;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
