/**
 * The annotation processor that generates the words of a vocabulary: a class for each noun, and one class {@code $} for
 * all of them. Begin with {@link kontor.vocabulary.VocabularyProcessor}.
 *
 * <p>It knows the sdk only by the names of its types, because the sdk itself is compiled with it.
 */
@ApiStatus.Internal
@NullMarked
package kontor.vocabulary;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
