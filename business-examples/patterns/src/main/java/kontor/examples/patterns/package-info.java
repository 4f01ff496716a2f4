/** Patterns that a business can copy as they are. Begin with {@link ViralLoop}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.patterns;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;
