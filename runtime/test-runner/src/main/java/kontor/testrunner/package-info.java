/**
 * Runs the tests of all modules after one build. Maven would start a module only after the tests of its dependencies, and
 * stop at the first module that fails. This package is internal. Begin with {@link kontor.testrunner.TestRun}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.testrunner;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
