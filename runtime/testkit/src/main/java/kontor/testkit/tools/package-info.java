/** Finds the programs that Kontor's own integration tests need. This package is internal. Begin with {@link kontor.testkit.tools.TestTools}. */
@NullMarked
package kontor.testkit.tools;

import org.jspecify.annotations.NullMarked;
