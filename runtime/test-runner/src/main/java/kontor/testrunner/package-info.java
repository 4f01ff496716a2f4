/**
 * Runs the tests of all modules after one build. Maven would start a module only after the tests of its dependencies, and
 * stop at the first module that fails. This package is internal. Begin with {@link kontor.testrunner.TestRun}.
 */
@NullMarked
package kontor.testrunner;

import org.jspecify.annotations.NullMarked;
