/**
 * Finds the programs that Kontor's own integration tests need, and relays their connections. This package is internal. Begin with
 * {@link kontor.testkit.tools.TestTools}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.testkit.tools;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
