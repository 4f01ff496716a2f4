/** The words of a clinic, whose patients come from files. */
@NullMarked
@Vocabulary
package kontor.node.transfer.words;

import kontor.sdk.Vocabulary;
import org.jspecify.annotations.NullMarked;
