/**
 * The building blocks of a vocabulary: nouns, verbs and fields, and the conditions, changes and triggers that are built
 * from them. Begin with {@link kontor.sdk.words.Noun} and {@link kontor.sdk.words.Field}.
 */
@NullMarked
package kontor.sdk.words;

import org.jspecify.annotations.NullMarked;
