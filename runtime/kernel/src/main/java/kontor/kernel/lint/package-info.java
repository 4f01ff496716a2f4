/**
 * Static analysis of the class files of rules: fingerprints, effects, waits, and code that would behave differently on
 * replay. Begin with {@link kontor.kernel.lint.BusinessCode}.
 */
@NullMarked
package kontor.kernel.lint;

import org.jspecify.annotations.NullMarked;
