/** A hotel with rules of every kind that an import can start. */
@NullMarked
@Vocabulary
package kontor.node.transfer.hotel;

import kontor.sdk.Vocabulary;
import org.jspecify.annotations.NullMarked;
