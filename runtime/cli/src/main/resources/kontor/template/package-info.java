@Vocabulary
package my.template;

import kontor.sdk.Vocabulary;
