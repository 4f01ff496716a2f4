/** A business that sells calls of its API. Begin with {@link APIBusiness}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.apifirst;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;
