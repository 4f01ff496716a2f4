package kontor.sdk.words;

import java.util.List;

/**
 * All words of one vocabulary. The annotation processor generates an implementation for each vocabulary and lists it in
 * {@code META-INF/services/kontor.sdk.words.Index}, so that a node knows every noun, not only those that rules mention.
 */
public interface Index {
    /** Returns the nouns that have entities. */
    List<Noun<?>> nouns();

    /**
     * Returns the declared verbs, which exclude the {@code created}, {@code updated} and {@code deleted} events of
     * entities.
     */
    List<Verb<?>> verbs();
}
