/**
 * The building blocks of a vocabulary: nouns, verbs and fields, and the conditions, changes and triggers that are built
 * from them. Begin with {@link kontor.sdk.words.Noun} and {@link kontor.sdk.words.Field}.
 */
@PublicApi
@NullMarked
package kontor.sdk.words;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
