/**
 * The API for authors of businesses: the words, rules, and the annotations that declare nouns and verbs. Begin
 * with {@link kontor.sdk.Do}.
 */
@PublicApi
@NullMarked
package kontor.sdk;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
