/** Writes the TypeScript client of a business. Begin with {@link ClientPackage}. */
@ApiStatus.Internal
@NullMarked
package kontor.node.typescript;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
