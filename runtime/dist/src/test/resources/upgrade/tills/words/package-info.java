@Vocabulary
package tills.words;

import kontor.sdk.Vocabulary;
