/** A repair shop in Zurich whose customers have no accounts. Begin with {@link workshop.Workshop}. */
@NullMarked
@Vocabulary
package workshop;

import kontor.sdk.Vocabulary;
import org.jspecify.annotations.NullMarked;
