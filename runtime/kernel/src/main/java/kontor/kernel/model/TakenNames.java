package kontor.kernel.model;

import java.util.Collection;
import kontor.sdk.builtin.VocabularyIndex;
import kontor.sdk.words.Index;

/** Finds the names of built-in nouns that a business uses for its own. */
final class TakenNames {
    private TakenNames() {}

    /** Whether a business's vocabulary has a noun, with or without state, that is named like this built-in one. */
    static boolean include(Collection<Index> indexes, Class<?> builtIn) {
        var name = builtIn.getSimpleName();
        return indexes.stream()
                .filter(index -> !(index instanceof VocabularyIndex))
                .anyMatch(index -> index.nouns().stream().anyMatch(noun -> name.equals(noun.name()))
                        || index.verbs().stream().anyMatch(verb -> verb.name().startsWith(name + ".")));
    }
}
