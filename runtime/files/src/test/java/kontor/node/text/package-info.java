/** Tests of reading text. */
@NullMarked
package kontor.node.text;

import org.jspecify.annotations.NullMarked;
