@KontorEdition(2)
@Vocabulary
package my.template;

import kontor.sdk.KontorEdition;
import kontor.sdk.Vocabulary;
