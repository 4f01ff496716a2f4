/** A business that sells calls of its API. Begin with {@link APIBusiness}. */
@NullMarked
package kontor.examples.apifirst;

import org.jspecify.annotations.NullMarked;
