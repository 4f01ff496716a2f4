@Vocabulary
package trips.words;

import kontor.sdk.Vocabulary;
