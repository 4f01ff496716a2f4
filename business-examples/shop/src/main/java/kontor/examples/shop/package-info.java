/** A business that sells and ships goods. Begin with {@link EcommerceBusiness}. */
@NullMarked
package kontor.examples.shop;

import org.jspecify.annotations.NullMarked;
