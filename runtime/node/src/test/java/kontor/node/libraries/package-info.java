/** Businesses with libraries of their own. */
@NullMarked
package kontor.node.libraries;

import org.jspecify.annotations.NullMarked;
