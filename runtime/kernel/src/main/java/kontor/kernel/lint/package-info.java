/**
 * Static analysis of the class files of rules: fingerprints, effects, waits, and code that would behave differently on
 * replay. Begin with {@link kontor.kernel.lint.BusinessCode}.
 */
@PublicApi
@NullMarked
package kontor.kernel.lint;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
