/**
 * Gives Kontor's own random tests their seeds: fixed ones in a build, and new ones under {@code ./kontor test --explore}. It also marks
 * the repetitions that only {@code --long} runs. This package is internal. Begin with {@link kontor.seeds.Seeds}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.seeds;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
