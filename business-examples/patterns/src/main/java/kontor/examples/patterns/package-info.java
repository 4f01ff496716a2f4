/** Patterns that a business can copy as they are. Begin with {@link ViralLoop}. */
@NullMarked
package kontor.examples.patterns;

import org.jspecify.annotations.NullMarked;
