/** A business that sells and ships goods. Begin with {@link EcommerceBusiness}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.shop;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;
