/** Tests the library as a business uses it. */
@NullMarked
@Vocabulary
package kontor.subscriptions.club;

import kontor.sdk.Vocabulary;
import org.jspecify.annotations.NullMarked;
